tusk_test(ingest_load_test SOURCES load_once_test.cc row_splitter_test.cc DEPS tusk::ingest_load)
