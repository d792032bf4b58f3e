if(NOT TUSK_HAS_PG_QUERY)
  return()
endif()
tusk_test(sqlgateway_dialect_test
  SOURCES limits_test.cc parse_test.cc references_test.cc scanner_test.cc sql_span_test.cc statements_test.cc unsupported_test.cc
  DEPS tusk::sqlgateway_dialect tusk::ingest_databases_binlog_decoder tusk::sqlgateway_hive tusk::sqlgateway_shell_text
    tusk::sqlgateway_tables tusk::workflow_toml)
