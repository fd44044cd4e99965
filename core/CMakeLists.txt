# The components of the core, lowest first. A new file in a listed folder needs no change here.

# The catalog is in no unit, so that rewording a message compiles nothing else.
set(HW_MESSAGES ${CMAKE_SOURCE_DIR}/resources/messages)
file(GLOB HW_FAULTS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/faults/*.hw)
add_custom_command(OUTPUT embedded_messages.cpp
  COMMAND ${CMAKE_COMMAND} -DOUTPUT=${CMAKE_CURRENT_BINARY_DIR}/embedded_messages.cpp -P ${HW_MESSAGES}/embed.cmake
  DEPENDS ${HW_MESSAGES}/embed.cmake ${HW_MESSAGES}/en.txt ${CMAKE_SOURCE_DIR}/resources/incidents/example.hwreplay
          ${HW_FAULTS} VERBATIM)

hw_component(base FOLDERS base system SOURCES ${CMAKE_CURRENT_BINARY_DIR}/embedded_messages.cpp
             LIBRARIES highwater_common lib::fast_float lib::icuuc lib::re2 OpenSSL::SSL)
hw_component(protocol DEPENDS base FOLDERS protocol remote LIBRARIES lib::isal lib::lz4 lib::snappy lib::zstd ZLIB::ZLIB)
hw_component(api DEPENDS base FOLDERS api)
hw_component(explain DEPENDS api FOLDERS explain)
hw_component(cluster DEPENDS explain protocol FOLDERS cluster log planner sim tool_text)
hw_component(history DEPENDS cluster FOLDERS history)
hw_component(analysis DEPENDS history FOLDERS analysis)
hw_component(console DEPENDS analysis FOLDERS console language)
hw_component(scenario DEPENDS console FOLDERS scenario importer LIBRARIES lib::yaml-cpp)
hw_component(engine DEPENDS scenario FOLDERS engine picture)
hw_component(server DEPENDS engine FOLDERS server)
hw_component(verify DEPENDS server FOLDERS verify)
hw_component(real DEPENDS server FOLDERS attach lab replay LIBRARIES LibArchive::LibArchive)
