tusk_test(sqlgateway_load_test SOURCES load_once_test.cc row_cutter_test.cc DEPS tusk::sqlgateway_load)
