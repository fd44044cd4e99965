# Runs moc on those of SOURCES that have Q_OBJECT. It writes NAME.moc for each NAME.cpp, and one mocs.cpp for all headers.
# AUTOMOC would give moc the include folders of Qt and the compiler. Reading those takes 95 % of its time and changes nothing in its output.

# An unchanged file keeps its time, so nothing is compiled again for it.
function(write_if_different path text)
  file(WRITE ${path}.new "${text}")
  file(COPY_FILE ${path}.new ${path} ONLY_IF_DIFFERENT)
  file(REMOVE ${path}.new)
endfunction()

set(of_headers)
foreach(source ${SOURCES})
  file(STRINGS ${ROOT}/${source} has_object REGEX Q_OBJECT)
  set(code)
  if(has_object)
    execute_process(COMMAND ${MOC} -I. ${source} WORKING_DIRECTORY ${ROOT} OUTPUT_VARIABLE code COMMAND_ERROR_IS_FATAL ANY)
  endif()
  if(source MATCHES "([^/]+)\\.cpp$")
    write_if_different(${CMAKE_MATCH_1}.moc "${code}")
  else()
    string(APPEND of_headers "${code}")
  endif()
endforeach()
write_if_different(mocs.cpp "${of_headers}")
