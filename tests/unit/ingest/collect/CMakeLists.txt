tusk_test(ingest_collect_test
  SOURCES csv_values_test.cc delivery_test.cc file_source_test.cc record_splitter_test.cc settings_test.cc
  DEPS tusk::ingest_collect tusk::tests_fake_file_system)
