# Declares the components of docs/contributing/architecture.md.

# hw_component(NAME [DEPENDS component...] FOLDERS folder... [SOURCES file...] [LIBRARIES target...]): the static library
# highwater_NAME, with every source in and below the folders.
function(hw_component name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "DEPENDS;FOLDERS;SOURCES;LIBRARIES")
  list(TRANSFORM arg_DEPENDS PREPEND highwater_)
  list(TRANSFORM arg_FOLDERS APPEND /*.cpp)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${arg_FOLDERS})
  add_library(highwater_${name} STATIC ${sources} ${arg_SOURCES})
  # Only the sources that units.cmake groups are known to compile together.
  set_target_properties(highwater_${name} PROPERTIES LINKER_LANGUAGE CXX UNITY_BUILD OFF)
  target_link_libraries(highwater_${name} PUBLIC ${arg_DEPENDS} ${arg_LIBRARIES})
  set_property(GLOBAL APPEND PROPERTY HW_COMPONENTS ${name})
  if(COMMAND hw_compile_in_units)
    hw_compile_in_units(${name} ${arg_DEPENDS})
  endif()
endfunction()
