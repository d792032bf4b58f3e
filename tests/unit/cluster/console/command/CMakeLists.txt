if(TARGET tusk_console_rates)
  tusk_test(console_test SOURCES caller_test.cc daemons_test.cc rates_test.cc DEPS tusk::console_rates)
endif()
