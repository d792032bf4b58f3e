tusk_library(console_command SOURCES commands.cc DEPS tusk::console_pages tusk::console_rates tusk::common_cli tusk::common_config)
if(TARGET tusk_console_sql)
  target_link_libraries(tusk_console_command PUBLIC tusk::console_sql)
endif()
