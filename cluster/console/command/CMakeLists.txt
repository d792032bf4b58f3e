tusk_library(console_command SOURCES commands.cc
  DEPS tusk::console_operations tusk::console_pages tusk::console_rates tusk::console_sql tusk::common_cli tusk::common_config)
