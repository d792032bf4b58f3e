tusk_test(common_avro_test SOURCES container_test.cc resolution_test.cc schema_test.cc DEPS tusk::common_avro)
