# What the last release offers, and what each release has stored. See README.md.
foreach(part frozen control helpers scenarios)
  hw_python_test(released.${part} released DEFAULT test_${part}.py)
endforeach()
if(HIGHWATER_UI)
  # These run print_settings, which ../ui builds with its precompiled header.
  hw_python_split(released.commands released test_commands.py FULL Commands.test_exit_statuses Commands.test_verify_judges_a_real_client)
  hw_python_split(released.data released test_data.py FULL Data.test_the_program_reports_each_session
                  Data.test_scenarios_and_lessons_open_under_their_rules)
endif()
