if(TUSK_HAS_TABLETS)
  tusk_test(tablets_hbase_test SOURCES mutations_test.cc scanner_test.cc schema_attributes_test.cc thrift_codec_test.cc waiting_scanners_test.cc wide_rows_test.cc
    DEPS tusk::tablets_store tusk::tests_fake_file_system tusk::tablets_hbase_model tusk::tablets_hbase_rpc_model)
endif()
