tusk_test(ingest_debezium_test SOURCES event_stream_test.cc DEPS tusk::ingest_databases_debezium_events)
target_compile_definitions(ingest_debezium_test PRIVATE TUSK_DEBEZIUM_EVENTS="${PROJECT_SOURCE_DIR}/tests/system/ingest/databases/debezium")
