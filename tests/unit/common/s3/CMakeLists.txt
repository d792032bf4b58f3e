tusk_test(common_s3_test SOURCES current_account_test.cc patience_test.cc s3_test.cc DEPS tusk::common_s3)
