tusk_library(ingest_databases_exact_value SOURCES exact_value.cc DEPS tusk::common_base)
if(TUSK_HAS_DATABASES)
  tusk_library(ingest_databases_writing SOURCES mysql_sink.cc odbc_sink.cc postgres_sink.cc sink.cc table_writer.cc
    DEPS tusk::ingest_databases_exact_value tusk::ingest_databases_drivers)
endif()
