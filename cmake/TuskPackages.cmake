# Debian's packages under one name each; cluster/setup installs them.
find_package(Threads REQUIRED)
find_package(CapnProto REQUIRED)
find_package(Boost 1.81 CONFIG REQUIRED)
find_package(leveldb REQUIRED)
find_package(glog REQUIRED)
find_package(GTest REQUIRED)
find_package(benchmark REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(EXPAT REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(isal REQUIRED IMPORTED_TARGET libisal)
# What compressed files are read and written with (common/compress).
find_package(BZip2 REQUIRED)
pkg_check_modules(lz4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(lzma REQUIRED IMPORTED_TARGET liblzma)
pkg_check_modules(snappy REQUIRED IMPORTED_TARGET snappy)
pkg_check_modules(zlib REQUIRED IMPORTED_TARGET zlib)
pkg_check_modules(zstd REQUIRED IMPORTED_TARGET libzstd)
# Streams read and write Kafka's topics with it; those that were built without it say so.
pkg_check_modules(rdkafka IMPORTED_TARGET rdkafka)

# Asio and Boost.JSON are compiled once (common/runtime/asio.cc, common/http/json.cc), not in every file that includes them.
add_library(tusk_boost INTERFACE)
target_link_libraries(tusk_boost INTERFACE Boost::headers Threads::Threads)
target_compile_definitions(tusk_boost INTERFACE BOOST_ASIO_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED)

# Programs take the archives of these packages, and of the C++ runtime, and stay where they are linked to: to load, relocate and map shared libraries
# and a movable program takes two thirds of the time of a short command (docs/performance.md, "Shell"). Before all else on the
# command line, so that the shared ones behind them are not needed any more. libisal has no archive; libc stays shared for the sake of name services.
add_library(tusk_archives INTERFACE)
if(NOT TUSK_SANITIZE)
  # gcc_eh, the compiler's unwinder, stands before libunwind, which glog brings for its traces: exceptions thrown through that one cost many times as much.
  set(archives expat fuse3 bz2 lz4 snappy z zstd ssl crypto leveldb capnp kj glog gflags gcc_eh unwind lzma)
  foreach(name ${archives})
    find_library(TUSK_ARCHIVE_${name} lib${name}.a HINTS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES})
    mark_as_advanced(TUSK_ARCHIVE_${name})
    if(TUSK_ARCHIVE_${name})
      target_link_libraries(tusk_archives INTERFACE ${TUSK_ARCHIVE_${name}})
    endif()
  endforeach()
  target_link_options(tusk_archives INTERFACE -static-libstdc++ -static-libgcc -no-pie)
  # Only for programs that use Kafka: it has functions of the same names as libpg_query. It needs libsasl2, which stays shared for the sake of its plugins.
  if(curl IN_LIST rdkafka_STATIC_LIBRARIES)
    # Debian 13's archive needs libcurl and all that it needs, so the shared library is used. That must call the shared OpenSSL alone, not parts of ours.
    target_link_options(tusk_archives INTERFACE LINKER:--exclude-libs=ALL)
  else()
    find_library(TUSK_ARCHIVE_rdkafka librdkafka.a)
  endif()
  find_library(TUSK_SASL sasl2)
  mark_as_advanced(TUSK_ARCHIVE_rdkafka TUSK_SASL)
endif()
target_link_options(tusk_archives INTERFACE -Wl,--as-needed)
