# The tests of the window, and the tools that paint it to files, are one program (window_program.h). A new file needs no change here.
find_package(Qt6 6.4 REQUIRED COMPONENTS Test)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
list(FILTER sources EXCLUDE REGEX "/soak/")
add_executable(test_window ${sources})
hw_moc(test_window ${sources})
target_include_directories(test_window PRIVATE ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/canvas ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(test_window PRIVATE highwater_ui tests_common Qt6::Test GIF::GIF)
target_precompile_headers(test_window PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}/precompiled.h)
hw_test_units(test_window 30 ${sources})
add_dependencies(test_window highwater)

set(environment QT_QPA_PLATFORM=offscreen LANG=C.UTF-8 HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>)
function(hw_window_test name suite)
  hw_test(${name} ui ${suite} test_window ${ARGN})
  set_tests_properties(${name} PROPERTIES ENVIRONMENT "${environment};FONTCONFIG_FILE=${CMAKE_CURRENT_SOURCE_DIR}/fonts.conf")
  hw_timeout(900 ${name})
endfunction()

# The suites and functions that only `./test full` runs. Most repeat a check for every lesson, demo, size or language.
set(full_suites ui.picture ui.texts)
set(full_shell.shot wholeWindow)
set(full_shell.window nothingIsCutOff)
set(full_ui.beside backwardsAtAnySpeed twentyBranchesScrollAndTheShownOneStays)
set(full_ui.canvas.differences marksAreSeenAtEveryLevel)
set(full_ui.captions everyCaptionIsShortAndMentionsEachStalledClient)
set(full_ui.classroom keyMomentsAreRestoredInAnyOrder menusFitTheScreen)
set(full_ui.demonstration aFailureScenarioBeginsAtTheMomentShown eachFailureScenarioFitsTheClusterAndKeepsEarlierProducers
    theStageLeavesNoTrace whatAnUncleanElectionLosesCanStillBePointedAt)
set(full_ui.demos hasTheSameResultAfterRandomActions leavingADemoAtAnyMomentLeavesTheUsersClusterAlone
    onlyTheFailoverAndTheUsersClusterShowTheMatrix pausesAndEndsWithinThirtySeconds savingDuringADemoSavesTheUsersRun
    theDemosEndWithTheirConsequences theUsersRunComesBackAsItWas)
set(full_ui.exercises aSolutionIsJudged theFilesSolutionMeetsItsGoals)
set(full_ui.export aDemoRestsAtItsPauseAndItsResult aReportFoldsTheChangesOfAnInternalTopic aSlowMachineExportsTheSameFile
    aBusyMachineExportsTheSameCountdown)
set(full_ui.first_screen cellsKeepTheirWordsInEveryFont everyKindOfElectionIsMarkedAndExplained)
set(full_ui.lanes labelsNeverOverlap)
set(full_ui.language buttonsHoldTheirWords changesAsIfOpenedSo findsAllThatItSays knowsEveryEvent)
set(full_ui.lesson_routes everyLessonCanBeFinished)
set(full_ui.lessons eachLesson)
set(full_ui.live anOrderNobodyPlanned)
set(full_ui.live.records nothingOverlapsOrIsCut)
set(full_ui.map whatWouldHelpDoesHelp)
set(full_ui.shots anSvgLooksLikeItsPng)
set(full_ui.time oddOrders)
# These suites have several cases for each feature. The default suite runs one of them, and the full suite the others.
set(default_ui.application_view
    oneScreenTellsWhatAKillCost aStalledConsumerSaysWhy aClickOnAPastStallExplainsIt aClickOnALossNamesTheActionsAndTheAcks
    twoRunsGetTheWholeCanvasAndAVerdict twelveBrokersKeepTheirLabels theInspectorShowsADeadMemberOfTheIsr)
set(default_ui.comparison theGridAnswersWhichSettingsLoseNothing aCellPlaysItsRunAndTheBarReturns
    oneClickAppliesARowAndUndoTakesItBack theGridIsSavedAsAPageAndAsAPicture aComparisonCanBeCancelled)
set(default_ui.console_lab typedTextIsSeenInTheCloseUp aConsumerKeepsPrintingWhileTheUserTypes aPastedLabRunsInOrderWhileTheClockIsPaused
    aComposeFileOpensAsARunningCluster aNewClusterCanHaveCombinedNodesFromOne theBlockingOffsetsPartitionIsDrawn)
set(default_ui.controls startOverClearsALossAndCanBeUndone undoRemovesTheActionAndRedoRestoresIt skipAheadReachesTheAnnouncedElection
    electNowEndsTheWaitForAnUncleanElection aRefusedButtonSaysWhyBesideIt aSavedScenarioNamesItsRelease)
set(default_ui.lesson_editor aLessonWithAQuestionIsPlayedListedAndEditedAgain aPauseIsAddedOnTheTimelineAndRemovedAgain
    aStepIsRemovedAndRestored anOutsideEditIsReloadedOrAskedAbout aFolderIsACourse)
set(default_ui.lesson_time goingBackIsAMoveInTime exploringAndBackAgain aWaitIsWatchedHeldAndEndsOnItsMoment)
set(default_ui.map.controls aHoveredBrokerHasStopKillAndLag aClientIsLinkedToTheBrokersThatItUses keysAndScreenReadersReachTheControls
    undoAndRedoPassARackInOneStep)

# It needs Apache Kafka, and `./test clients lab` runs it.
list(REMOVE_ITEM sources ${CMAKE_CURRENT_SOURCE_DIR}/live/test_lab.cpp)
foreach(source ${sources})
  file(STRINGS ${source} suite REGEX "^HW_WINDOW_SUITE")
  if(suite MATCHES "\"(.+)\"")
    set(name ${CMAKE_MATCH_1})
    if(name IN_LIST full_suites)
      hw_window_test(${name} FULL ${name})
    elseif(DEFINED full_${name})
      hw_window_test(${name} DEFAULT ${name} --except ${full_${name}})
      hw_window_test(${name}.full FULL ${name} ${full_${name}})
    elseif(DEFINED default_${name})
      hw_window_test(${name} DEFAULT ${name} ${default_${name}})
      hw_window_test(${name}.full FULL ${name} --except ${default_${name}})
    else()
      hw_window_test(${name} DEFAULT ${name})
    endif()
  elseif(source MATCHES "/test_[^/]*$")
    message(FATAL_ERROR "${source} has no line that starts with HW_WINDOW_SUITE, so its tests would never run.")
  endif()
endforeach()
add_test(NAME ui.first_screen.tall_fonts COMMAND test_window ui.first_screen aPanelOpensOnDemandAndIsRemembered)
set_tests_properties(ui.first_screen.tall_fonts PROPERTIES LABELS ui
                     ENVIRONMENT "${environment};FONTCONFIG_FILE=${CMAKE_CURRENT_SOURCE_DIR}/tall_fonts.conf")

hw_timeout(900 ui.first_screen.tall_fonts)
# The longest tests start first.
set_tests_properties(ui.application_view.full ui.demos.full ui.lesson_routes.full ui.texts PROPERTIES COST 60)

# The real executable under Xvfb with a window manager. It needs the Python of the system, which has pyatspi.
# Without -noreset, the server restarts when a probe disconnects, and drops a window manager that is connecting.
if(HW_ENVIRONMENT)
  message(STATUS "conda-forge has neither Xvfb nor Qt's AT-SPI bridge: ui.end_to_end is left out")
else()
  set(on_desktop xvfb-run --auto-servernum "--server-args=-noreset -screen 0 1280x720x24" dbus-run-session -- /usr/bin/python3 -B)
  set(tour ${on_desktop} ${CMAKE_CURRENT_SOURCE_DIR}/end_to_end/test_tour.py $<TARGET_FILE:highwater>)
  hw_test(ui.end_to_end ui DEFAULT ${tour})
  hw_test(ui.end_to_end.full ui FULL ${tour} --full)
  # Two calls of xvfb-run that start together can choose the same display.
  set_tests_properties(ui.end_to_end ui.end_to_end.full PROPERTIES RESOURCE_LOCK xvfb COST 60)
  hw_timeout(900 ui.end_to_end ui.end_to_end.full)
  # A sanitizer reserves its address space at the start, so a limit on it has no effect.
  if(NOT HIGHWATER_SANITIZE AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
    hw_test(ui.end_to_end.memory ui FULL ${on_desktop} ${CMAKE_CURRENT_SOURCE_DIR}/end_to_end/test_memory.py
            $<TARGET_FILE:highwater>)
    set_tests_properties(ui.end_to_end.memory PROPERTIES RESOURCE_LOCK xvfb)
    hw_timeout(900 ui.end_to_end.memory)
  endif()
endif()

add_executable(soak_window soak/soak_window.cpp)
add_executable(print_settings ../released/print_settings.cpp)
foreach(program soak_window print_settings)
  target_link_libraries(${program} PRIVATE highwater_ui tests_common Qt6::Test)
  target_precompile_headers(${program} REUSE_FROM test_window)
endforeach()
