tusk_library(ingest_sqoop_check SOURCES sqoop_check.cc DEPS tusk::ingest_databases_export_text tusk::ingest_databases_import_plan)
tusk_library(ingest_flags SOURCES ingest_flags.cc DEPS tusk::common_cli tusk::common_config)
if(TUSK_HAS_INGEST)
  tusk_library(ingest_command SOURCES ingest.cc ingest_load.cc
    DEPS tusk::common_cli tusk::ingest_client tusk::ingest_write_api tusk::ingest_load)
endif()
