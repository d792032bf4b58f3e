tusk_test(ingest_databases_drivers_test SOURCES address_test.cc values_test.cc DEPS tusk::ingest_databases_address)
