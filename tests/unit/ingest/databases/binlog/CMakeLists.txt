tusk_test(ingest_binlog_test SOURCES gtid_test.cc log_reader_test.cc settings_test.cc statement_test.cc
  DEPS tusk::ingest_databases_binlog_decoder)
target_compile_definitions(ingest_binlog_test PRIVATE TUSK_RECORDED_BINLOGS="${CMAKE_CURRENT_SOURCE_DIR}")
