tusk_schema(common_rpc_schema error.capnp leader.capnp)
tusk_library(common_rpc
  SOURCES backoff.cc circuit_breaker.cc client.cc client_connection.cc client_impl.cc connection.cc deadline_queue.cc frame.cc
          leader_client.cc leader_search.cc link_watch.cc message.cc open_call.cc peer_report.cc refusal.cc retry.cc server.cc server_connection.cc server_impl.cc write_queue.cc
  DEPS tusk::common_base tusk::common_net tusk::common_runtime tusk::common_rpc_schema tusk::common_trace)
