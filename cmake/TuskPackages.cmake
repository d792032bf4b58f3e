# Debian's packages under one name each; cluster/setup installs them.
find_package(Threads REQUIRED)
find_package(CapnProto REQUIRED)
find_package(Boost 1.81 CONFIG REQUIRED)
find_package(leveldb REQUIRED)
find_package(glog REQUIRED)
find_package(GTest REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(EXPAT REQUIRED)
find_package(CURL REQUIRED)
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

# Programs link these packages and the C++ runtime statically, because loading shared libraries takes most of the time of a short command. The
# archives come first on the command line, so that --as-needed drops the shared libraries after them. OpenSSL, Expat and libfuse stay shared, so that
# the system's security updates reach them. libisal has no archive, and that of libunwind is not position-independent.
add_library(tusk_archives INTERFACE)
if(NOT TUSK_SANITIZE)
  # gcc_eh, the compiler's unwinder, stands before libunwind, which glog brings for its traces: exceptions thrown through that one cost many times as much.
  set(archives bz2 lz4 snappy z zstd leveldb capnp kj glog gflags gcc_eh lzma)
  foreach(name ${archives})
    find_library(TUSK_ARCHIVE_${name} lib${name}.a HINTS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES})
    mark_as_advanced(TUSK_ARCHIVE_${name})
    if(TUSK_ARCHIVE_${name})
      target_link_libraries(tusk_archives INTERFACE ${TUSK_ARCHIVE_${name}})
    endif()
  endforeach()
  find_library(TUSK_UNWIND unwind)
  if(TUSK_UNWIND)
    target_link_libraries(tusk_archives INTERFACE ${TUSK_UNWIND})
  endif()
  target_link_options(tusk_archives INTERFACE -static-libstdc++ -static-libgcc)
  # Only for programs that use Kafka: it has functions of the same names as libpg_query. It needs libsasl2, which stays shared for the sake of its plugins.
  if(curl IN_LIST rdkafka_STATIC_LIBRARIES)
    # Debian 13's archive needs libcurl and all that it needs, so the shared library is used. That must call shared libraries alone, not parts of ours.
    target_link_options(tusk_archives INTERFACE LINKER:--exclude-libs=ALL)
  else()
    find_library(TUSK_ARCHIVE_rdkafka librdkafka.a)
  endif()
  find_library(TUSK_SASL sasl2)
  mark_as_advanced(TUSK_ARCHIVE_rdkafka TUSK_SASL TUSK_UNWIND)
endif()
target_link_options(tusk_archives INTERFACE -Wl,--as-needed)
