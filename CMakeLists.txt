# Tusk: one CMake library per second-level folder (compiled in bundles, see TuskBundles), explicit source lists, one `tusk` binary.
# The layering (tests > cluster > ingest > sqlgateway > mapreduce > dfs > coordination > common) is checked by tests/lint.
cmake_minimum_required(VERSION 3.25)
project(tusk VERSION 0.1.0 LANGUAGES C CXX)  # C: Cap'n Proto's package file runs a libatomic check in C

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/cmake)

include(TuskToolchain)
include(TuskPackages)
include(TuskPgQuery)
include(TuskDuckdb)
include(TuskOrc)
include(TuskGrpc)
include(TuskProtobuf)
include(TuskBundles)
include(TuskTargets)
include(TuskPages)
enable_testing()

add_subdirectory(common)
add_subdirectory(coordination)
add_subdirectory(dfs)
add_subdirectory(mapreduce)
add_subdirectory(sqlgateway)
add_subdirectory(ingest)
add_subdirectory(python/bridge)
add_subdirectory(cluster)
add_subdirectory(tests)

include(TuskInstall)
include(TuskHadoop)
include(TuskService)
include(TuskDebian)
