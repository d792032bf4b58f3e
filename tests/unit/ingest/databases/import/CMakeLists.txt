tusk_test(ingest_databases_import_test SOURCES options_test.cc plan_test.cc text_format_test.cc DEPS tusk::ingest_databases_import_plan)
