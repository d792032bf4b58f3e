# libpg_query, PostgreSQL's parser as a library. TUSK_HAS_PG_QUERY says whether version 15 was found. Other major versions are refused: their
# parse trees have fields that sqlgateway/language/dialect would ignore, such as MERGE's NOT MATCHED BY SOURCE, and that would change a statement's meaning.
# The glob makes the build configure itself again when cluster/pg_query has run.
file(GLOB pg_query_root CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/build/pg_query)
find_library(TUSK_PG_QUERY libpg_query.a HINTS ${pg_query_root} PATH_SUFFIXES lib)
find_path(TUSK_PG_QUERY_INCLUDE_DIR pg_query.h HINTS ${pg_query_root} PATH_SUFFIXES include)
set(TUSK_HAS_PG_QUERY OFF)
if(TUSK_PG_QUERY AND TUSK_PG_QUERY_INCLUDE_DIR)
  file(STRINGS ${TUSK_PG_QUERY_INCLUDE_DIR}/pg_query.h pg_query_version REGEX "^#define PG_MAJORVERSION ")
  string(REGEX MATCH "[0-9]+" pg_query_version "${pg_query_version}")
  if(pg_query_version STREQUAL "15")
    set(TUSK_HAS_PG_QUERY ON)
    target_include_directories(tusk_flags SYSTEM INTERFACE ${TUSK_PG_QUERY_INCLUDE_DIR})
  else()
    set(pg_query_problem "${TUSK_PG_QUERY} is libpg_query ${pg_query_version}, and Tusk needs 15")
  endif()
else()
  set(pg_query_problem "libpg_query 15 is not installed")
endif()
if(NOT TUSK_HAS_PG_QUERY)
  # The next run searches again.
  unset(TUSK_PG_QUERY CACHE)
  unset(TUSK_PG_QUERY_INCLUDE_DIR CACHE)
endif()
