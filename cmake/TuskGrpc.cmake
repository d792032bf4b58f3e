# TUSK_HAS_GRPC says whether gRPC was found, and TUSK_HAS_INGEST whether there is also the SQL engine, which `tusk ingest` needs.
# tusk_proto(NAME a.proto ...): generated C++ of messages and services, included as "<folder>/a.pb.h" and "<folder>/a.grpc.pb.h".
pkg_check_modules(grpc QUIET grpc++ protobuf)
find_program(TUSK_PROTOC protoc)
find_program(TUSK_GRPC_PLUGIN grpc_cpp_plugin)
set(TUSK_HAS_GRPC OFF)
set(TUSK_HAS_INGEST OFF)
if(grpc_FOUND AND TUSK_PROTOC AND TUSK_GRPC_PLUGIN)
  set(TUSK_HAS_GRPC ON)
  set(TUSK_HAS_INGEST ${TUSK_HAS_SQL})
else()
  message(STATUS "tusk ingest and tusk tabletserver: not built; run cluster/setup, which brings libgrpc++-dev and protobuf-compiler-grpc")
endif()

function(tusk_proto name)
  file(RELATIVE_PATH folder ${CMAKE_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
  set(gen ${CMAKE_BINARY_DIR}/gen)
  set(generated "")
  foreach(proto ${ARGN})
    cmake_path(GET proto STEM stem)
    foreach(kind pb grpc.pb)
      list(APPEND generated ${gen}/${folder}/${stem}.${kind}.cc ${gen}/${folder}/${stem}.${kind}.h)
    endforeach()
  endforeach()
  list(TRANSFORM ARGN PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/ OUTPUT_VARIABLE protos)
  add_custom_command(OUTPUT ${generated}
    COMMAND ${TUSK_PROTOC} -I${CMAKE_SOURCE_DIR} --cpp_out=${gen} --grpc_out=${gen} --plugin=protoc-gen-grpc=${TUSK_GRPC_PLUGIN} ${protos}
    DEPENDS ${protos} COMMENT "protoc ${folder}" VERBATIM)
  add_library(tusk_${name} STATIC ${generated})
  add_library(tusk::${name} ALIAS tusk_${name})
  # It only passes calls on, and -O2 takes twice as long over it.
  target_compile_options(tusk_${name} PRIVATE -O1)
  # The libraries alone: their flags are for Windows, and would keep the precompiled header from being used.
  target_link_libraries(tusk_${name} PUBLIC $<BUILD_INTERFACE:tusk::flags> ${grpc_LINK_LIBRARIES})
endfunction()
