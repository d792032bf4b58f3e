if(TARGET tusk_console_operations AND TUSK_HAS_TABLETS)
  tusk_test(console_operations_test SOURCES row_browser_test.cc DEPS tusk::console_operations)
endif()
