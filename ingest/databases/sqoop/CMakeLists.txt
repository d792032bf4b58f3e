tusk_library(ingest_databases_flags SOURCES delimiters.cc flags.cc DEPS tusk::common_base)
if(NOT TUSK_HAS_DATABASES)
  return()
endif()
tusk_library(ingest_databases_tool SOURCES tool.cc
  DEPS tusk::ingest_databases_drivers tusk::ingest_databases_flags tusk::common_cli tusk::common_config tusk::common_security tusk::dfs_client)
