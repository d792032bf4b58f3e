tusk_test(ingest_client_test SOURCES proto_row_test.cc stream_writer_test.cc DEPS tusk::ingest_client_core)
