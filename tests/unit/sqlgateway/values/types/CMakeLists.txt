tusk_test(sqlgateway_numbers_test SOURCES encoded_text_test.cc nested_text_test.cc numbers_test.cc DEPS tusk::sqlgateway_strings tusk::sqlgateway_types)
