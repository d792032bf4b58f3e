tusk_test(common_text_test
  SOURCES ascii_test.cc calendar_test.cc csv_dialect_test.cc csv_layout_test.cc delimited_test.cc encoding_test.cc lenient_decoder_test.cc sql_template_test.cc value_format_test.cc
  DEPS tusk::common_base tusk::common_text)
