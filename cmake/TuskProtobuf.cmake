# tusk_messages(NAME a.proto ... [DEPS ...]): generated C++ of protocol buffers for the lite runtime, included as "<folder>/a.pb.h".
find_program(TUSK_PROTOC protoc REQUIRED)
find_library(TUSK_PROTOBUF_LITE NAMES libprotobuf-lite.a protobuf-lite REQUIRED)

function(tusk_messages name)
  cmake_parse_arguments(ARG "" "" "DEPS" ${ARGN})
  file(RELATIVE_PATH folder ${CMAKE_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
  set(sources "")
  foreach(proto ${ARG_UNPARSED_ARGUMENTS})
    string(REGEX REPLACE "\\.proto$" ".pb" out ${CMAKE_BINARY_DIR}/gen/${folder}/${proto})
    add_custom_command(OUTPUT ${out}.cc ${out}.h
      COMMAND ${TUSK_PROTOC} -I${CMAKE_SOURCE_DIR} --cpp_out=${CMAKE_BINARY_DIR}/gen ${CMAKE_CURRENT_SOURCE_DIR}/${proto}
      DEPENDS ${proto} COMMENT "protoc ${folder}/${proto}" VERBATIM)
    list(APPEND sources ${out}.cc)
  endforeach()
  add_library(tusk_${name} STATIC ${sources})
  add_library(tusk::${name} ALIAS tusk_${name})
  target_compile_options(tusk_${name} PRIVATE -O1)
  target_link_libraries(tusk_${name} PUBLIC $<BUILD_INTERFACE:tusk::flags> ${ARG_DEPS} ${TUSK_PROTOBUF_LITE})
endfunction()
