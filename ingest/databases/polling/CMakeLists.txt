tusk_library(ingest_databases_polling_plan SOURCES polling_options.cc watermark.cc DEPS tusk::common_base tusk::common_text)
if(TUSK_HAS_DATABASES)
  tusk_library(ingest_databases_polling
    SOURCES change_table_poller.cc check_column_poller.cc polling_source.cc status_column_poller.cc table_poller.cc
    DEPS tusk::common_json tusk::ingest_databases_change_source tusk::ingest_databases_drivers tusk::ingest_databases_polling_plan)
endif()
