tusk_test(sqlgateway_files_test
  SOURCES text_file_test.cc
  DEPS tusk::common_base tusk::common_seqfile tusk::common_compress tusk::common_text tusk::sqlgateway_files tusk::tests_fake_file_system)
