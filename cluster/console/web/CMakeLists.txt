tusk_library(console_web SOURCES caller.cc frame.cc routes.cc DEPS tusk::common_http tusk::common_net)
