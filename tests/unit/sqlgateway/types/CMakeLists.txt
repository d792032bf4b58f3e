tusk_test(sqlgateway_numbers_test SOURCES nested_text_test.cc numbers_test.cc DEPS tusk::sqlgateway_types)
