tusk_library(ingest_databases_flags SOURCES delimiters.cc flags.cc hive_table_name.cc record_parser.cc DEPS tusk::common_base tusk::common_text)
if(NOT TUSK_HAS_DATABASES)
  return()
endif()
tusk_library(ingest_databases_tool SOURCES tool.cc
  DEPS tusk::ingest_databases_drivers tusk::ingest_databases_flags tusk::common_cli tusk::common_compress tusk::common_config tusk::common_security tusk::dfs_client)
tusk_binary(tusk_sqoop SOURCES main.cc DEPS tusk::ingest_databases_export tusk::ingest_databases_import tusk::ingest_databases_profile tusk::ingest_databases_verify)
