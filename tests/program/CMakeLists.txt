# The program as people and their scripts call it: its commands for other people's tests, and every command that the guides show.
foreach(name compare_clients compose console_tools ignored_settings import_files import_findings import_plans import_sources
             health ports reassignment_tool refused_lines shell tools unmet_requests)
  hw_python_test(program.${name} program DEFAULT ${name}_test.py)
endforeach()
foreach(name limits replay_coverage replay_inputs replay_mutations replay_starts)
  hw_python_test(program.${name} program FULL ${name}_test.py)
endforeach()

hw_python_split(program.commands program commands_test.py FULL Files.test_junit_of_check_says_how_to_repeat_a_finding)
hw_python_split(program.import_inputs program import_inputs_test.py FULL PastedText)
hw_python_split(program.link_faults program link_faults_test.py FULL LinkFaults.test_random_faults)
hw_python_split(program.names program names_test.py FULL Scenarios)
hw_python_test(program.replay_lines program DEFAULT replay_lines_test.py)
hw_python_split(program.replay program replay_test.py FULL BrokerLogs)
hw_python_split(program.replay_outages program replay_outages_test.py FULL RecordedOutages)
hw_python_split(program.input program input_test.py DEFAULT
  Files.test_the_recorded_inputs_equal_their_twins
  Spellings.test_pasted_kafka_commands
  Streams)
hw_python_split(program.output program output_test.py DEFAULT
  AttachHistory.test_a_new_file_has_one_header
  AttachHistory.test_appdata_comes_before_home_as_on_windows
  KilledWindow.test_the_next_start_deletes_its_temporary_files
  Destinations.test_links_are_followed_and_stay_links
  FailedWrites.test_a_failed_command_keeps_the_old_result
  Overwriting.test_each_command_refuses_its_inputs
  StandardOutput.test_a_closed_pipe_is_quiet)

if(HIGHWATER_UI)
  # These use commands that paint, such as `report` and `shot`.
  hw_python_test(program.docs program FULL docs_test.py)
  hw_python_test(program.generated_docs program DEFAULT generate_docs_test.py)
  hw_python_test(program.sessions program DEFAULT sessions_test.py)
endif()

# With HIGHWATER_SEEDS=all, these run about 25 times as many seeds.
hw_timeout(1800 program.link_faults.full program.replay_mutations)
