tusk_library(console_daemons SOURCES daemon_routes.cc directory.cc forward.cc health.cc
  DEPS tusk::console_web tusk::common_http_client tusk::common_text)
