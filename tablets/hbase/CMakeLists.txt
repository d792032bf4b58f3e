tusk_library(tablets_hbase_model
  SOURCES comparison.cc families.cc filter.cc filter_parser.cc named_filters.cc results.cc row_batch.cc scanner.cc selection.cc thrift_codec.cc
    thrift_value.cc
  DEPS tusk::common_java_linear_regex tusk::common_text tusk::tablets_model ${TUSK_THRIFT})
tusk_library(tablets_hbase SOURCES admin_calls.cc calls.cc read_calls.cc thrift_server.cc write_calls.cc
  DEPS tusk::tablets_hbase_model tusk::tablets_server)
if(TUSK_SANITIZE)
  # Thrift's headers cast any byte of the input to an enumeration, before ThriftReader can check it.
  # The option must follow those of tusk_flags, and a target's own options would precede them.
  add_library(tusk_thrift_options INTERFACE)
  target_compile_options(tusk_thrift_options INTERFACE -fno-sanitize=enum)
  target_link_libraries(tusk_tablets_hbase_model PRIVATE $<BUILD_INTERFACE:tusk_thrift_options>)
endif()
