tusk_test(ingest_verify_test SOURCES comparison_test.cc DEPS tusk::ingest_databases_comparison)
