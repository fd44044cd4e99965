# Two libraries, so that the canvas builds and is tested without the window around it:
#   highwater_canvas  ui/theme, ui/language, ui/shared, ui/canvas; the translations
#   highwater_ui      everything else in ui/; link this one

file(GLOB_RECURSE HW_UI_SOURCES CONFIGURE_DEPENDS
     ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/*.h)
# The canvas is a unity group of its own: it uses its namespace openly, which makes names of the other folders ambiguous.
set(HW_CANVAS_SOURCES ${HW_UI_SOURCES})
list(FILTER HW_CANVAS_SOURCES INCLUDE REGEX "/ui/canvas/")
set(HW_BELOW_CANVAS ${HW_UI_SOURCES})
list(FILTER HW_BELOW_CANVAS INCLUDE REGEX "/ui/(language|shared|theme)/")
list(FILTER HW_UI_SOURCES EXCLUDE REGEX "/ui/(canvas|language|shared|theme)/")

set(HW_UI_PCH <algorithm> <cstdint> <functional> <memory> <optional> <string> <vector>
              ${CMAKE_SOURCE_DIR}/core/api/host.h ${CMAKE_SOURCE_DIR}/core/api/snapshot.h <QtWidgets/QtWidgets>)

function(hw_ui_library name)
  add_library(${name} STATIC ${ARGN})
  set_target_properties(${name} PROPERTIES AUTOMOC ON LINKER_LANGUAGE CXX)
  target_include_directories(${name} PUBLIC ${CMAKE_SOURCE_DIR})
  target_link_libraries(${name} PUBLIC highwater_core Qt6::Widgets Qt6::Svg)
  hw_unity_groups(${name} "canvas" "docks|models|dialogs" "export|map|timebar|caption|demos" ".")
  set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/${name}_autogen/mocs_compilation.cpp PROPERTIES UNITY_GROUP rest)
endfunction()

hw_ui_library(highwater_canvas ${HW_BELOW_CANVAS} ${HW_CANVAS_SOURCES})
target_precompile_headers(highwater_canvas PRIVATE ${HW_UI_PCH})
hw_ui_library(highwater_ui ${HW_UI_SOURCES})
target_precompile_headers(highwater_ui REUSE_FROM highwater_canvas)
target_link_libraries(highwater_ui PUBLIC highwater_canvas PRIVATE GIF::GIF)

# Lessons and accidents, inside the program.
file(GLOB HW_LESSONS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/lessons/*.hw)
file(GLOB HW_ACCIDENTS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/accidents/*.hw)
qt_add_resources(highwater_ui accidents PREFIX /accidents BASE ${CMAKE_SOURCE_DIR}/resources/accidents FILES ${HW_ACCIDENTS} OPTIONS ${CMAKE_AUTORCC_OPTIONS})
qt_add_resources(highwater_ui lessons PREFIX /lessons BASE ${CMAKE_SOURCE_DIR}/resources/lessons FILES ${HW_LESSONS} OPTIONS ${CMAKE_AUTORCC_OPTIONS})

# Translations: resources/translations/*.ts become .qm inside the program. `update_translations` brings the .ts files up to date with
# the sources and lists what is to be translated (ui/README.md).
file(GLOB HW_TRANSLATIONS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/translations/*.ts)
qt_add_lrelease(highwater_canvas TS_FILES ${HW_TRANSLATIONS} QM_FILES_OUTPUT_VARIABLE HW_QM OPTIONS -silent)
qt_add_resources(highwater_canvas translations PREFIX /translations BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${HW_QM} OPTIONS ${CMAKE_AUTORCC_OPTIONS})
file(GLOB HW_CATALOGS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/messages/zh_*.txt)
qt_add_resources(highwater_canvas messages PREFIX /messages BASE ${CMAKE_SOURCE_DIR}/resources/messages FILES ${HW_CATALOGS} OPTIONS ${CMAKE_AUTORCC_OPTIONS})
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND)
  add_custom_target(update_translations
    COMMAND Python3::Interpreter -B ${CMAKE_SOURCE_DIR}/tests/lint/translations.py ${CMAKE_SOURCE_DIR}
            --lupdate $<TARGET_FILE:Qt6::lupdate> --update
    USES_TERMINAL)
endif()
