tusk_test(sqlgateway_client_test SOURCES proto_row_test.cc stream_writer_test.cc DEPS tusk::sqlgateway_client_core)
