if(TUSK_HAS_TABLETS)
  tusk_test(tablets_model_test SOURCES keys_test.cc names_test.cc permissions_test.cc row_filter_test.cc DEPS tusk::tablets_model)
endif()
