# Declares the components of docs/architecture.md and their sources.

# hw_component(NAME [DEPENDS component...] [LIBRARIES target...]): the static library highwater_NAME.
function(hw_component name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "DEPENDS;LIBRARIES")
  list(TRANSFORM arg_DEPENDS PREPEND highwater_)
  add_library(highwater_${name} STATIC)
  set_target_properties(highwater_${name} PROPERTIES LINKER_LANGUAGE CXX UNITY_BUILD OFF)
  target_link_libraries(highwater_${name} PUBLIC ${arg_DEPENDS} ${arg_LIBRARIES})
  set_property(GLOBAL APPEND PROPERTY HW_COMPONENTS ${name})
  # hw_tune_objects links the hot objects of a component and of its dependencies first.
  foreach(dependency ${arg_DEPENDS})
    get_property(objects TARGET ${dependency} PROPERTY HW_HOT_OBJECTS)
    set_property(TARGET highwater_${name} APPEND PROPERTY HW_HOT_OBJECTS ${objects})
  endforeach()
endfunction()

# hw_unit(COMPONENT HOT|COLD PATH...): sources that are compiled as one translation unit, with the precompiled header that
# HW_PRECOMPILED names. A folder stands for those of its own sources that no earlier unit has. A quick build optimizes only HOT units.
function(hw_unit component kind)
  string(TOLOWER ${component}_${kind} objects)
  if(NOT TARGET ${objects})
    add_library(${objects} OBJECT)
    set_target_properties(${objects} PROPERTIES UNITY_BUILD_MODE GROUP)
    get_target_property(libraries highwater_${component} LINK_LIBRARIES)
    target_link_libraries(${objects} PRIVATE ${libraries})
    target_sources(highwater_${component} PRIVATE $<TARGET_OBJECTS:${objects}>)
    string(COMPARE EQUAL ${kind} COLD is_cold)
    hw_tune_objects(${objects} highwater_${component} ${HW_PRECOMPILED} ${is_cold})
  endif()

  set(sources)
  foreach(path ${ARGN})
    cmake_path(ABSOLUTE_PATH path)
    if(IS_DIRECTORY ${path})
      file(GLOB path CONFIGURE_DEPENDS ${path}/*.cpp)
    endif()
    list(APPEND sources ${path})
  endforeach()
  list(REMOVE_ITEM sources ${HW_LISTED_SOURCES})
  list(SORT sources)
  set(HW_LISTED_SOURCES ${HW_LISTED_SOURCES} ${sources} PARENT_SCOPE)

  cmake_path(GET ARGV2 STEM unit)
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${unit})
  target_sources(${objects} PRIVATE ${sources})
endfunction()
