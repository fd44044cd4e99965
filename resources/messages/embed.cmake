# Writes OUTPUT, a C++ file that holds the English catalogs and the example incident. They are arrays of bytes, because compilers limit the length of a literal.
set(code "#include <string_view>\n\nnamespace hw {\n")
foreach(pair "english_messages;en.txt" "former_messages;en-0.1.0.txt" "example_incident;../incidents/example.hwreplay")
  list(GET pair 0 name)
  list(GET pair 1 file)
  file(READ ${CMAKE_CURRENT_LIST_DIR}/${file} bytes HEX)
  string(REGEX REPLACE "(..)" "0x\\1," bytes "${bytes}")
  string(APPEND code "std::string_view embedded_${name}() {\n  static const unsigned char bytes[] = {${bytes}};\n"
                     "  return {reinterpret_cast<const char*>(bytes), sizeof bytes};\n}\n")
endforeach()
file(WRITE ${OUTPUT} "${code}}\n")
