tusk_library(common_serve SOURCES call_resources.cc memory_budget.cc protocol_connection.cc protocol_server.cc read_queue.cc
  DEPS tusk::common_net tusk::common_runtime)
