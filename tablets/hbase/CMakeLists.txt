tusk_library(tablets_hbase_model
  SOURCES comparison.cc families.cc filter.cc filter_parser.cc matcher.cc named_filters.cc results.cc row_batch.cc scanner.cc selection.cc
    thrift_value.cc
  DEPS tusk::common_java_linear_regex tusk::common_text tusk::tablets_model tusk::common_thrift)
tusk_library(tablets_hbase SOURCES admin_calls.cc calls.cc read_calls.cc thrift_server.cc write_calls.cc
  DEPS tusk::tablets_hbase_model tusk::tablets_server)
add_subdirectory(rpc)
