tusk_test(common_s3_test SOURCES s3_test.cc DEPS tusk::common_s3)
