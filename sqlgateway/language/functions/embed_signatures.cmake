# Writes the source OUT, whose function SignatureFiles() returns the text of all .sig files in FOLDER.
file(GLOB files ${FOLDER}/*.sig)
set(text "")
foreach(file ${files})
  file(READ ${file} bytes)
  string(APPEND text "${bytes}\n")
endforeach()
file(WRITE ${OUT} "#include \"sqlgateway/language/functions/signature.h\"

std::string_view tusk::sql::functions::SignatureFiles() {
  using namespace std::string_view_literals;
  return R\"tusk~(${text})tusk~\"sv;
}
")
