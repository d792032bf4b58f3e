tusk_library(ingest_databases_export_text SOURCES export_options.cc query_flags.cc saved_job.cc text_rows.cc text_table.cc
  DEPS tusk::ingest_databases_address tusk::ingest_databases_exact_value tusk::ingest_databases_flags)
if(TUSK_HAS_DATABASES)
  tusk_library(ingest_databases_export SOURCES export_files.cc export_tool.cc job_tool.cc query_tools.cc
    DEPS tusk::ingest_databases_export_text tusk::ingest_databases_import tusk::ingest_databases_tool tusk::ingest_databases_writing)
endif()
