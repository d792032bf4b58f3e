tusk_test(common_base_test
  SOURCES clock_test.cc errno_code_test.cc json_text_test.cc json_writer_test.cc random_test.cc released_wording_test.cc result_test.cc status_test.cc strong_id_test.cc units_test.cc
  DEPS tusk::common_base tusk::common_runtime)
