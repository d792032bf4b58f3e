tusk_library(common_serve SOURCES call_resources.cc protocol_connection.cc protocol_server.cc DEPS tusk::common_net tusk::common_runtime)
