tusk_test(sqlgateway_times_test SOURCES input_test.cc DEPS tusk::sqlgateway_times)
