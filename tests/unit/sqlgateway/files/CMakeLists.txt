tusk_test(sqlgateway_files_test
  SOURCES view_test.cc
  DEPS tusk::common_base tusk::common_seqfile tusk::sqlgateway_files tusk::tests_fake_file_system)
