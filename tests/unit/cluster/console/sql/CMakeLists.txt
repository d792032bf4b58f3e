if(TARGET tusk_console_sql_script)
  tusk_test(console_script_test SOURCES script_test.cc DEPS tusk::console_sql_script)
endif()
