# Builds with sanitizers: the presets dev, fuzz and tsan. System libraries, DuckDB and gRPC are not instrumented. The sanitizers still see their
# allocations and their calls of the C library, and Tusk's accesses to their objects.
#
# Instrumented code compiles in less than half the time at -O0, but runs several times slower than at -O1. Fuzz targets and the libraries
# that work on each record or request are therefore optimized. Other libraries, programs and tests are not.
if(NOT TUSK_SANITIZE)
  return()
endif()

set(TUSK_SANITIZE_UNOPTIMIZED
  "^tusk_(bundle_(commands|sql|trackers)|common_cli|sqlgateway_(api|shell|warehouse)|.*_command|mapreduce_datastream(_kafka)?|tests_.*_cluster)$"
  CACHE STRING "Regular expression for the libraries that a build with sanitizers compiles at -O0")

# This precedes the options of each target, so that a target's own -O0 overrides it.
string(APPEND CMAKE_CXX_FLAGS " -O1")
target_compile_options(tusk_flags INTERFACE -fsanitize=${TUSK_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
target_link_options(tusk_flags INTERFACE -fsanitize=${TUSK_SANITIZE})

option(TUSK_LIBFUZZER "Instrument for libFuzzer's coverage guidance, and link it into the fuzz targets" OFF)
if(TUSK_LIBFUZZER)
  target_compile_options(tusk_flags INTERFACE -fsanitize=fuzzer-no-link)
  # Every target links Asio's compiled part, which parses no input.
  cmake_language(DEFER CALL target_compile_options tusk_asio PRIVATE -O0)
endif()

function(tusk_choose_optimization directory)
  get_directory_property(targets DIRECTORY ${directory} BUILDSYSTEM_TARGETS)
  foreach(target ${targets})
    get_target_property(type ${target} TYPE)
    get_target_property(header ${target} PRECOMPILE_HEADERS_REUSE_FROM)
    if(NOT header STREQUAL "tusk_pch")
      continue()
    endif()
    if(target MATCHES "${TUSK_SANITIZE_UNOPTIMIZED}" OR (type STREQUAL "EXECUTABLE" AND NOT target MATCHES "_fuzz$"))
      target_compile_options(${target} PRIVATE -O0)
      set_target_properties(${target} PROPERTIES PRECOMPILE_HEADERS_REUSE_FROM tusk_pch_unoptimized)
      add_dependencies(${target} tusk_pch_unoptimized)
    endif()
  endforeach()
  get_directory_property(subdirectories DIRECTORY ${directory} SUBDIRECTORIES)
  foreach(subdirectory ${subdirectories})
    tusk_choose_optimization(${subdirectory})
  endforeach()
endfunction()

# This runs when all targets exist. clang refuses a header that was precompiled with optimization for a source without it.
function(tusk_sanitize_targets)
  add_library(tusk_pch_unoptimized STATIC ${CMAKE_BINARY_DIR}/gen/tusk_pch.cc)
  get_target_property(libraries tusk_pch LINK_LIBRARIES)
  get_target_property(headers tusk_pch PRECOMPILE_HEADERS)
  target_link_libraries(tusk_pch_unoptimized PUBLIC ${libraries})
  target_precompile_headers(tusk_pch_unoptimized PRIVATE ${headers})
  target_compile_options(tusk_pch_unoptimized PRIVATE -O0)
  tusk_choose_optimization(${CMAKE_SOURCE_DIR})
endfunction()
cmake_language(DEFER CALL tusk_sanitize_targets)
