# kcat against `highwater serve`. Only the listed methods run by default.
find_program(KCAT NAMES kcat kafkacat)
if(NOT KCAT)
  message(STATUS "kcat is not installed: its tests are left out")
  return()
endif()

hw_python_methods(kcat clients kcat_test.py Kcat
  a_scenario_breaks_the_cluster_under_a_client
  consume_from
  group
  idempotence
  keys_headers_and_nulls
  list
  logins_over_tls)
hw_python_methods(kcat.injection clients injection_test.py Injection
  a_client_gets_the_error_so_many_times_and_then_succeeds
  metrics_count_isr_changes_and_lag_by_partition
  the_ledger_counts_a_retry_as_the_topic_has_it)

get_directory_property(tests TESTS)
set_property(TEST ${tests} APPEND PROPERTY ENVIRONMENT KCAT=${KCAT})
