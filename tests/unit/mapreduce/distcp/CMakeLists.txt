tusk_test(mapreduce_distcp_test
  SOURCES copy_test.cc digest_test.cc options_test.cc plan_test.cc webhdfs_replies_test.cc
  DEPS tusk::mapreduce_distcp tusk::tests_fake_file_system)
