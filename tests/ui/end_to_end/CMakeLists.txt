# The real executable under Xvfb with a window manager. It needs the Python of the system, which has pyatspi.
add_test(NAME ui.end_to_end
         COMMAND xvfb-run --auto-servernum "--server-args=-screen 0 1280x720x24" dbus-run-session --
                 /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_tour.py $<TARGET_FILE:highwater>)
set_tests_properties(ui.end_to_end PROPERTIES LABELS ui TIMEOUT 900 COST 70)
