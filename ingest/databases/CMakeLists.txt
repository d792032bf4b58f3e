tusk_library(ingest_databases_plan SOURCES options.cc splits.cc type_mapping.cc DEPS tusk::common_base)
pkg_check_modules(libpq IMPORTED_TARGET libpq)
if(NOT TUSK_HAS_SQL OR NOT libpq_FOUND)
  return()
endif()
tusk_binary(tusk_sqoop SOURCES connection.cc import.cc main.cc parallel_copy.cc source.cc
  DEPS tusk::ingest_databases_plan tusk::common_cli tusk::common_config tusk::common_security tusk::dfs_client PkgConfig::libpq)
add_subdirectory(capture)
