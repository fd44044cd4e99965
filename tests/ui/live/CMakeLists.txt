# The window on the real core: a click goes to the core thread, the rules run, and the picture changes.
find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg Test)

hw_window_test(test_live ui.live test_live.cpp highwater_ui)
hw_window_test(test_records ui.live.records test_records.cpp highwater_ui)
hw_window_test(test_attached ui.live.attached test_attached.cpp highwater_ui)
hw_window_test(test_lab ui.live.lab test_lab.cpp highwater_ui)
hw_window_test(test_attached_search ui.live.attached_search test_attached_search.cpp highwater_ui)
hw_window_test(test_replay ui.live.replay test_replay.cpp highwater_ui)
