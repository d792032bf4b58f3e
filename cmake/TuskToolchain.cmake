# Compiler flags, sanitizers, linker and compiler cache; every target gets them through tusk_flags.
set(TUSK_SANITIZE "" CACHE STRING "Sanitizers for -fsanitize=, empty for none")
option(TUSK_COVERAGE "Instrument for gcov" OFF)
option(TUSK_WERROR "Treat compiler warnings as errors; the environment variable TUSK_WERROR=1 turns it on" OFF)
if("$ENV{TUSK_WERROR}")
  set_property(CACHE TUSK_WERROR PROPERTY VALUE ON)
endif()

add_library(tusk_flags INTERFACE)
add_library(tusk::flags ALIAS tusk_flags)
target_include_directories(tusk_flags INTERFACE ${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR}/gen)
target_compile_options(tusk_flags INTERFACE
  -Wall -Wextra -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wimplicit-fallthrough)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  # Every x86-64 server since 2009 has these instructions.
  target_compile_options(tusk_flags INTERFACE -msse4.2 -mpopcnt)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
    # These are the defaults at -O2. Without them, the libraries that are compiled at -O1 cannot use the precompiled header.
    target_compile_options(tusk_flags INTERFACE -munroll-only-small-loops -mvzeroupper)
  endif()
else()
  # The same results as on x86-64, where char is signed and a multiplication is rounded before an addition.
  target_compile_options(tusk_flags INTERFACE -fsigned-char -ffp-contract=off)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # g++ 12 reports both inside libstdc++ and Asio for code that is right (gcc bugs 105329, 105562).
  target_compile_options(tusk_flags INTERFACE -Wno-restrict -Wno-maybe-uninitialized)
  # The compiler tidies its memory from 800 MB on, not from 128.
  target_compile_options(tusk_flags INTERFACE --param=ggc-min-heapsize=800000)
  # A friend that is declared in a template, and defined for each argument by itself, is meant (dfs/namenode/ops).
  target_compile_options(tusk_flags INTERFACE -Wno-non-template-friend)
  # In a batch, g++ takes each source's anonymous namespace for one of a header.
  target_compile_options(tusk_flags INTERFACE -Wno-subobject-linkage)
  # With optimisation, or sanitizers, it also takes inlined coroutine frames and string_view::find for errors; clang 15 builds the same code
  # with all its warnings.
  if(TUSK_SANITIZE OR NOT CMAKE_BUILD_TYPE STREQUAL "Debug")
    target_compile_options(tusk_flags INTERFACE
      -Wno-mismatched-new-delete -Wno-array-bounds -Wno-stringop-overread -Wno-stringop-overflow -Wno-free-nonheap-object)
  endif()
endif()

include(TuskSanitizers)
if(TUSK_COVERAGE)
  target_compile_options(tusk_flags INTERFACE --coverage -O0)
  target_link_options(tusk_flags INTERFACE --coverage)
endif()
# Line tables are enough for sanitizer reports and stack traces, and cost a third of full debug information.
set(CMAKE_CXX_FLAGS_DEBUG "-g1")
# A release has names of functions alone: the tables would be a seventh of its compile. CXXFLAGS=-g1 at the first cmake brings them.
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")

find_program(TUSK_MOLD mold)
if(TUSK_MOLD AND (TUSK_SANITIZE OR CMAKE_CXX_COMPILER_ID STREQUAL "GNU"))
  target_link_options(tusk_flags INTERFACE -fuse-ld=mold)
endif()

find_program(TUSK_CCACHE ccache)
if(TUSK_CCACHE)
  # Paths relative to the checkout and no working directory in the hash: a second clone hits the same cache.
  # Huge pages for the compiler's heap spare it faults.
  set(launcher ${CMAKE_COMMAND} -E env GLIBC_TUNABLES=glibc.malloc.hugetlb=1 CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1
      CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${TUSK_CCACHE})
  set(CMAKE_C_COMPILER_LAUNCHER ${launcher})
  set(CMAKE_CXX_COMPILER_LAUNCHER ${launcher})
endif()
if(TUSK_WERROR)
  list(PREPEND CMAKE_C_COMPILER_LAUNCHER ${CMAKE_SOURCE_DIR}/cmake/fail_on_warning)
  list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_SOURCE_DIR}/cmake/fail_on_warning)
endif()

# Fault points exist in every build but release.
target_compile_definitions(tusk_flags INTERFACE $<$<NOT:$<CONFIG:Release>>:TUSK_FAULTS>)
