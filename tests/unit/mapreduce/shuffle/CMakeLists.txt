tusk_test(mapreduce_shuffle_test SOURCES index_cache_test.cc segment_test.cc spare_files_test.cc DEPS tusk::mapreduce_shuffle)
