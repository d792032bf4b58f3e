tusk_test(ingest_polling_test SOURCES watermark_test.cc DEPS tusk::ingest_databases_polling_plan)
