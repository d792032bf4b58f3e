# tusk_duckdb: DuckDB, the engine of the SQL gateway. TUSK_HAS_SQL says whether it and libpg_query were found. The first of these is used:
#   1. DUCKDB_ROOT (environment or cache variable): a directory with include/ and lib/libduckdb.so
#   2. DuckDB_DIR: the directory of a DuckDBConfig.cmake
#   3. build/duckdb, which cluster/duckdb fills
#   4. whatever find_package(DuckDB) finds on the system
# One of the first three that is unusable is an error; an unusable one on the system only turns SQL off.
set(duckdb_series 2.0)  # Tusk uses internal interfaces, which change between minor versions
set(duckdb_oldest 2.0.1)  # cluster/duckdb says why

# Sets `problem` to the reason why Tusk cannot use this DuckDB, or to nothing.
function(tusk_check_duckdb library include_dir problem)
  set(${problem} "" PARENT_SCOPE)
  if(NOT EXISTS "${library}")
    set(${problem} "the shared library ${library} does not exist" PARENT_SCOPE)
    return()
  endif()
  foreach(header duckdb.hpp duckdb/common/multi_file/multi_file_reader.hpp duckdb/planner/logical_plan_sql_exporter.hpp)
    if(NOT EXISTS "${include_dir}/${header}")
      set(${problem} "${include_dir} has no ${header} (Tusk needs all of src/include of DuckDB ${duckdb_series}, not the single-file header)" PARENT_SCOPE)
      return()
    endif()
  endforeach()
  if(CMAKE_CROSSCOMPILING)
    return()
  endif()
  try_run(status linked SOURCE_FROM_CONTENT duckdb_version.c
    "#include <stdio.h>\nconst char* duckdb_library_version(void);\nint main(void) { return fputs(duckdb_library_version(), stdout) < 0; }\n"
    NO_CACHE LINK_LIBRARIES ${library} RUN_OUTPUT_VARIABLE version)
  string(FIND "${version}" "v${duckdb_series}." position)
  string(REGEX MATCH "[0-9.]+" number "${version}")
  if(NOT linked OR NOT status EQUAL 0)
    set(${problem} "a program cannot be linked with ${library} alone and run" PARENT_SCOPE)
  elseif(NOT position EQUAL 0 OR number VERSION_LESS duckdb_oldest)
    set(${problem} "${library} is DuckDB ${version}, and Tusk needs ${duckdb_oldest} or a later ${duckdb_series}.x" PARENT_SCOPE)
  endif()
endfunction()

set(duckdb_root "${DUCKDB_ROOT}")
if(NOT duckdb_root)
  set(duckdb_root "$ENV{DUCKDB_ROOT}")
endif()
# The glob makes the build configure itself again when cluster/duckdb has run.
file(GLOB duckdb_version_file CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/build/duckdb/version)
if(NOT duckdb_root AND NOT DuckDB_DIR AND duckdb_version_file)
  set(duckdb_root ${CMAKE_SOURCE_DIR}/build/duckdb)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${duckdb_root}/version)
endif()

set(duckdb_is_requested ON)
if(duckdb_root)
  set(duckdb_library ${duckdb_root}/lib/libduckdb.so)
  set(duckdb_include_dir ${duckdb_root}/include)
  tusk_check_duckdb(${duckdb_library} ${duckdb_include_dir} duckdb_problem)
else()
  if(NOT DuckDB_DIR)
    set(duckdb_is_requested OFF)
  endif()
  find_package(DuckDB CONFIG QUIET)
  if(TARGET duckdb)
    get_target_property(duckdb_library duckdb LOCATION)
    list(GET DuckDB_INCLUDE_DIRS 0 duckdb_include_dir)
    tusk_check_duckdb(${duckdb_library} ${duckdb_include_dir} duckdb_problem)
  else()
    set(duckdb_problem "find_package(DuckDB) found no shared library")
  endif()
  if(NOT duckdb_is_requested)
    unset(DuckDB_DIR CACHE)  # or the next run would take it for the user's choice
  endif()
endif()

set(TUSK_HAS_SQL OFF)
if(duckdb_problem AND duckdb_is_requested)
  message(FATAL_ERROR "Cannot use DuckDB: ${duckdb_problem}. Run cluster/duckdb, or correct DUCKDB_ROOT or DuckDB_DIR (docs/install.md).")
elseif(NOT TUSK_HAS_PG_QUERY)
  message(STATUS "SQL gateway: not built, because ${pg_query_problem}; see docs/install.md")
elseif(duckdb_problem)
  message(STATUS "SQL gateway: not built, because ${duckdb_problem}; run cluster/duckdb")
else()
  set(TUSK_HAS_SQL ON)
  # Programs ask for the library by its SONAME, which in a distribution's build ends with a version.
  execute_process(COMMAND ${CMAKE_OBJDUMP} -p ${duckdb_library} OUTPUT_VARIABLE duckdb_elf_headers)
  set(duckdb_soname libduckdb.so)
  if(duckdb_elf_headers MATCHES "SONAME +([^\n]+)")
    set(duckdb_soname ${CMAKE_MATCH_1})
  endif()
  file(REAL_PATH ${duckdb_library} duckdb_file)
  # Confined tasks may load the libraries in lib/tusk beside the programs, as in an installation.
  file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/lib/tusk)
  file(CREATE_LINK ${duckdb_file} ${CMAKE_BINARY_DIR}/lib/tusk/${duckdb_soname} SYMBOLIC)
  # The downloaded library has no SONAME, so programs link it by name and not by path.
  add_library(tusk_duckdb SHARED IMPORTED GLOBAL)
  set_target_properties(tusk_duckdb PROPERTIES IMPORTED_LOCATION ${duckdb_library} IMPORTED_NO_SONAME ON
    INTERFACE_INCLUDE_DIRECTORIES ${duckdb_include_dir})
endif()

# The programs that SQL queries need, if they can be built (cluster/demo).
add_custom_target(sql_programs)
if(TUSK_HAS_SQL)
  add_dependencies(sql_programs tusk_sql tusk_sqlworker)
endif()
