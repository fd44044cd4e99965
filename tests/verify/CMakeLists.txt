# `highwater verify`: its command line, its verdicts, and applications with planted bugs. Its runs take real time, so only the listed
# methods run by default.
hw_python_methods(verify.command clients command_test.py Command
  a_fault_of_the_users_finds_dropped_records
  a_finding_has_its_evidence_fix_session_and_reports
  before_runs_first_in_each_run_and_must_succeed
  invalid_options_are_refused_and_lose_nothing
  no_process_survives
  the_commands_arguments_are_passed_unchanged)
hw_python_methods(verify.verdict clients verdict_test.py Verdict
  a_consumer_that_leaves_half_of_the_feed_is_not_passed
  a_consumer_that_stops_at_the_end_of_the_topic_gets_the_feed_first
  a_password_in_the_last_words_stays_in_the_private_log
  a_share_group_is_not_passed)

set(prefix /usr)
if(HW_ENVIRONMENT)
  set(prefix ${HW_ENVIRONMENT})
endif()
execute_process(COMMAND ${prefix}/bin/python3 -c "import confluent_kafka" RESULT_VARIABLE status OUTPUT_QUIET ERROR_QUIET)
if(status EQUAL 0)
  hw_python_methods(verify clients bugs_test.py Bugs acks_one)
  hw_python_methods(verify.outage clients outage_test.py Outage)
else()
  message(STATUS "python3-confluent-kafka is not installed: the tests of planted bugs are left out")
endif()
