# Also stands for api/, which has only headers.
tusk_library(mapreduce_api SOURCES context.cc counter.cc out.cc record_end.cc DEPS tusk::common_base)
