tusk_test(cluster_cli_test
  SOURCES completion_test.cc generic_options_test.cc hadoop_files_test.cc hadoop_commands_test.cc manual_page_test.cc
  DEPS tusk::cluster_options)
