# The tests. README.md lists the folders, and suites.cmake divides them between `./test` and `./test full`.
find_package(Python3 3.14 REQUIRED COMPONENTS Interpreter)
find_package(GTest REQUIRED)
if(NOT TARGET GTest::gmock)
  message(FATAL_ERROR "GoogleMock is missing. Install it (Debian: libgmock-dev), or pass -DHIGHWATER_TESTS=OFF.")
endif()
include(GoogleTest)
include(suites.cmake)
set_directory_properties(PROPERTIES COMPILE_OPTIONS "${HW_TEST_OPTIONS}")

# The tests' own code runs briefly, so it is not worth optimizing.
if(CMAKE_UNITY_BUILD AND NOT HIGHWATER_BENCH AND NOT HIGHWATER_FUZZ AND NOT MSVC)
  add_compile_options(-O0)
endif()

# GoogleTest matches with platforms/regex.h there.
if(WIN32)
  add_compile_definitions(GTEST_HAS_POSIX_RE=1)
  link_libraries(lib::re2)
endif()

configure_file(environment.cmake.in environment.cmake @ONLY)
set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_BINARY_DIR}/environment.cmake)

# What tests of several folders use.
set_source_files_properties(where.cpp PROPERTIES COMPILE_DEFINITIONS HW_TESTS_DIR="${CMAKE_CURRENT_SOURCE_DIR}")
add_library(tests_common STATIC core_by_hand.cpp core_by_hand.h lines.cpp lines.h where.cpp where.h)
target_include_directories(tests_common PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tests_common PUBLIC highwater_real highwater_verify)
if(COMMAND hw_compile_cold)
  hw_compile_cold(tests_common)
endif()

# hw_test_units(TARGET FILES_PER_UNIT SOURCE...): each file has a namespace of its own, named as it is, so that any files can share a unit.
# The hash of its name chooses the unit, so that a new file recompiles only one.
function(hw_test_units target files_per_unit)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  list(LENGTH ARGN count)
  math(EXPR units "${count} / ${files_per_unit} + 1")
  foreach(source ${ARGN})
    cmake_path(GET source STEM name)
    string(MD5 sum ${name})
    string(SUBSTRING ${sum} 0 6 sum)
    math(EXPR unit "0x${sum} % ${units}")
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${unit})
  endforeach()
endfunction()

# The GoogleTest programs and the fuzz targets share one precompiled header.
add_library(core_tests_settings INTERFACE)
target_link_libraries(core_tests_settings INTERFACE tests_common GTest::gmock nlohmann_json::nlohmann_json)
hw_precompile(core_tests_pch LIBRARIES core_tests_settings HEADERS ${CMAKE_CURRENT_SOURCE_DIR}/precompiled.h ${HW_COMMON_TEMPLATES})

# These use POSIX sockets, signals, limits or file modes themselves.
set(need_posix "lab|lifecycle|long_run|output_file|private_files|processes|server_sockets")
foreach(folder unit sim protocol)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp)
  if(WIN32)
    list(FILTER sources EXCLUDE REGEX "/(${need_posix})_test\\.cpp$")
  endif()
  add_executable(test_${folder} ${sources})
  target_link_libraries(test_${folder} PRIVATE tests_common GTest::gmock_main nlohmann_json::nlohmann_json)
  hw_test_units(test_${folder} 36 ${sources})
  target_precompile_headers(test_${folder} REUSE_FROM core_tests_pch)
endforeach()
# The compiler's own macros do not show HIGHWATER_SANITIZE, because the tests are only linked with it.
if(HIGHWATER_SANITIZE OR CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_compile_definitions(test_unit PRIVATE HW_SANITIZED_HEAP)
endif()
add_executable(print_session released/print_session.cpp)
target_link_libraries(print_session PRIVATE core_tests_settings)
target_precompile_headers(print_session REUSE_FROM core_tests_pch)
# tests/platforms runs the programs of a cross-build.
if(CMAKE_CROSSCOMPILING)
  return()
endif()

hw_google_tests(protocol protocol FULL Compression.ABatchThatUnpacksToAGigabyte*)
hw_google_tests(sim sim FULL
  *.TheExperimentRejects*
  Answers.NameEveryFailureThatWasNeeded
  Answers.TheCommandsOfAFixWorkAsPrinted
  Causes.TheSameHoldsForEveryCommandOfTheTables
  Causes.WithoutTheNamedActionsAnEventVanishesOrChanges
  Check.FindsTheKnownFlawOfTheAgeThatHasIt
  Check.RandomFaultsOfCompactedTopics
  Check.RandomFaultsOfKafka0*
  Check.RandomFaultsOfKafka28
  Check.RandomFaultsOfKafka44WithControllersThatFail
  Claims.E*
  ClientRecords.WhatWhyErrorPromisesComesTrue
  Determinism.RandomRunsTo200
  Determinism/EveryScenario.*
  Fixes.*
  Future.WhatIsAnnouncedAndLeftAloneHappensAndNothingElse
  Lifecycle.ConnectionsMayEndAtAnyEvent
  Promises.ForecastsComeTrueAfterEveryCommandOfTheTables
  TransactionsSim.WholeOrNotAtAllUnderRandomFaults
  Views.EveryViewGivesTheSameStatusAndCounts)
hw_google_tests(unit unit FULL
  Bombs.*HundredThousand*
  Bombs.AnAnswerThatWouldFillTheMemoryEndsItsConnection
  Bombs.BatchesOfOneRequestAreUnpackedToHalfAGigabyteTogether
  ClientFaults.PeaceReturns
  CommandText.RandomBytesNeverBreakTheReader
  DamagedFiles.AScenario*
  DamagedFiles.ASessionWithPiecesGoneDoubledAndChanged
  HistoryWhatIf.SameAsWhatReallyComesInALargerCluster
  HugeNumbers.LongLinesAndFilesAreReadOnce
  Import.ManyRowsTakeNoLongerThanTheyAre
  Import.OddTextsAreReadOrRefusedAndNeverEndTheProgram
  ImportProperty.DamageGivesTheCleanVerdictOrStatusTwo
  Injection.NoErrorCodeBreaksASimulatedClient
  LessonDraft.AQuestionThatIsRemovedAndAskedAgainReturnsToItsPlace
  LessonDraft.ARemovedStepLeavesTheCommandsThatLaterStepsNeed
  LessonDraft.AnEditedTextChangesOnlyItsOwnLines
  Membership.BrokersComeAndGoAmongFaults
  Ports.WhatNobodyReadsIsNotKeptForAll
  ProducerTransactions.OutliveTheirCoordinatorAndAnyLeader
  Quorum.FaultsOfAllKindsBreakNoInvariantAndAreRepeated
  Seeds/HostBuilderRandom.*
  SessionFiles.Version1OpensAboveTheSizeLimitOfOtherFiles
  TerminalLines.RandomLabsReplayFromTheirJournal
  Timeline.StatesOfALargeClusterAreTakenAsSeldomAsTheyCost
  Zookeeper.FaultsOfAllKindsBreakNoInvariantAndAreRepeated)

file(GLOB_RECURSE scenarios CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/*.hw
     ${CMAKE_SOURCE_DIR}/resources/*.hw)
# The faults of `verify` need an application. tests/verify runs them.
# The failure scenarios need a running cluster. ui.demonstration plays them.
list(FILTER scenarios EXCLUDE REGEX "^resources/(faults|failures)/")
foreach(scenario ${scenarios})
  string(REGEX REPLACE "^(tests/scenarios|resources)/(.*)\\.hw$" "scenario.\\2" name ${scenario})
  # Run at the top so that a failure names the file as a person would.
  add_test(NAME ${name} COMMAND highwater play ${scenario} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES LABELS scenario)
  hw_timeout(60 ${name})
endforeach()

if(HIGHWATER_UI)
  add_subdirectory(ui)
endif()

foreach(folder rdkafka kcat clients verify program released sequences experience ci)
  add_subdirectory(${folder})
endforeach()

if(HIGHWATER_BENCH)
  add_subdirectory(bench)
endif()

add_subdirectory(fuzz)
add_subdirectory(lint)
