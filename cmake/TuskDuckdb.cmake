# tusk_duckdb: the engine of the SQL gateway, which cluster/duckdb brings. TUSK_HAS_SQL says whether there is all that the gateway's workers need.
set(duckdb_root ${CMAKE_SOURCE_DIR}/build/duckdb)
if(DEFINED ENV{DUCKDB_ROOT})
  set(duckdb_root $ENV{DUCKDB_ROOT})
endif()
find_library(TUSK_PG_QUERY libpg_query.a)
# The library out of a Python package leaves Python's symbols open.
file(GLOB python_library /usr/lib/*/libpython3.*.so.1.0)
set(TUSK_HAS_SQL OFF)
if(EXISTS ${duckdb_root}/lib/libduckdb.so AND EXISTS ${duckdb_root}/include/duckdb.hpp AND TUSK_PG_QUERY)
  set(TUSK_HAS_SQL ON)
  add_library(tusk_duckdb SHARED IMPORTED GLOBAL)
  set_target_properties(tusk_duckdb PROPERTIES IMPORTED_LOCATION ${duckdb_root}/lib/libduckdb.so IMPORTED_NO_SONAME ON
    INTERFACE_INCLUDE_DIRECTORIES ${duckdb_root}/include INTERFACE_LINK_LIBRARIES "-Wl,--push-state,--no-as-needed,${python_library},--pop-state")
  # Confined tasks may load the libraries in lib/tusk beside the programs, as in an installation.
  file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/lib/tusk)
  file(CREATE_LINK ${duckdb_root}/lib/libduckdb.so ${CMAKE_BINARY_DIR}/lib/tusk/libduckdb.so SYMBOLIC)
else()
  message(STATUS "SQL gateway: not built; run cluster/setup, which brings DuckDB and libpg-query-dev")
endif()
