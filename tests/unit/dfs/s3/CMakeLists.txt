tusk_test(dfs_s3_test SOURCES listing_test.cc protocol_test.cc record_test.cc DEPS tusk::dfs_s3)
