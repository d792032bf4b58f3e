tusk_test(sqlgateway_numbers_test SOURCES numbers_test.cc DEPS tusk::sqlgateway_types)
