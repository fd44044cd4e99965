# The window, as the library highwater_ui.
file(GLOB_RECURSE HW_UI_HEADERS CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.h)

# hw_moc(TARGET FILE...): runs moc.cmake on the files before the target is compiled. The target `mocs` runs only moc, for the linters.
add_custom_target(mocs)
function(hw_moc target)
  set(paths)
  set(outputs mocs.cpp)
  foreach(file ${ARGN})
    cmake_path(RELATIVE_PATH file BASE_DIRECTORY ${CMAKE_SOURCE_DIR} OUTPUT_VARIABLE path)
    list(APPEND paths ${path})
    if(path MATCHES "([^/]+)\\.cpp$")
      list(APPEND outputs ${CMAKE_MATCH_1}.moc)
    endif()
  endforeach()
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/moc.cmake)
  add_custom_command(OUTPUT mocs.stamp BYPRODUCTS ${outputs} DEPENDS ${ARGN} ${script} VERBATIM
    COMMAND ${CMAKE_COMMAND} -DMOC=$<TARGET_FILE:Qt6::moc> -DROOT=${CMAKE_SOURCE_DIR} "-DSOURCES=${paths}" -P ${script}
    COMMAND ${CMAKE_COMMAND} -E touch mocs.stamp)
  add_custom_target(${target}_mocs DEPENDS mocs.stamp)
  add_dependencies(${target} ${target}_mocs)
  add_dependencies(mocs ${target}_mocs)
endfunction()

hw_component(ui DEPENDS engine FOLDERS ${CMAKE_CURRENT_SOURCE_DIR} SOURCES ${CMAKE_CURRENT_BINARY_DIR}/mocs.cpp
             LIBRARIES Qt6::Widgets Qt6::Svg GIF::GIF)
hw_moc(highwater_ui ${HW_UI_HEADERS})

# Lessons, inside the program.
file(GLOB HW_LESSONS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/lessons/*.hw)
qt_add_resources(highwater_ui lessons PREFIX /lessons BASE ${CMAKE_SOURCE_DIR}/resources/lessons FILES ${HW_LESSONS} OPTIONS ${CMAKE_AUTORCC_OPTIONS})
file(GLOB HW_DEMOS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/demos/*.hw ${CMAKE_SOURCE_DIR}/resources/failures/*.hw)
qt_add_resources(highwater_ui demos PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${HW_DEMOS} OPTIONS ${CMAKE_AUTORCC_OPTIONS})
qt_add_resources(highwater_ui player PREFIX /player BASE ${CMAKE_SOURCE_DIR}/resources/player
  FILES ${CMAKE_SOURCE_DIR}/resources/player/player.js ${CMAKE_SOURCE_DIR}/resources/player/player.css OPTIONS ${CMAKE_AUTORCC_OPTIONS})

# Translations: resources/translations/*.ts become .qm inside the program. `update_translations` brings the .ts files up to date with
# the sources and lists what is to be translated (ui/README.md).
file(GLOB HW_TRANSLATIONS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/translations/*.ts)
foreach(source ${HW_TRANSLATIONS})
  cmake_path(GET source STEM name)
  add_custom_command(OUTPUT ${name}.qm DEPENDS ${source} COMMAND Qt6::lrelease -silent ${source} -qm ${name}.qm VERBATIM)
  list(APPEND HW_QM ${CMAKE_CURRENT_BINARY_DIR}/${name}.qm)
endforeach()
qt_add_resources(highwater_ui translations PREFIX /translations BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${HW_QM} OPTIONS ${CMAKE_AUTORCC_OPTIONS})
file(GLOB HW_CATALOGS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/messages/zh_*.txt)
qt_add_resources(highwater_ui messages PREFIX /messages BASE ${CMAKE_SOURCE_DIR}/resources/messages FILES ${HW_CATALOGS} OPTIONS ${CMAKE_AUTORCC_OPTIONS})
find_package(Python3 3.14 COMPONENTS Interpreter)
if(Python3_FOUND)
  add_custom_target(update_translations
    COMMAND Python3::Interpreter -B ${CMAKE_SOURCE_DIR}/tests/lint/translations.py ${CMAKE_SOURCE_DIR}
            --lupdate $<TARGET_FILE:Qt6::lupdate> --update
    USES_TERMINAL)
endif()
