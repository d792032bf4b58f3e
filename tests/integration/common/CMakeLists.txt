tusk_schema(common_echo_schema echo.capnp)
tusk_test(common_rpc_integration_test
  SOURCES rpc_calls_test.cc rpc_hostile_test.cc rpc_link_test.cc rpc_report_test.cc rpc_retry_test.cc rpc_stop_test.cc
  DEPS tusk::common_rpc tusk::common_echo_schema
  LABELS integration)
tusk_test(common_net_integration_test
  SOURCES admission_test.cc client_credentials_test.cc data_server_test.cc message_stream_test.cc socket_test.cc wire_security_test.cc
  DEPS tusk::common_net tusk::common_runtime tusk::common_security tusk::common_echo_schema
  LABELS integration)
tusk_test(common_process_integration_test SOURCES spawn_test.cc DEPS tusk::common_net tusk::common_process LABELS integration)
tusk_test(common_http_client_integration_test SOURCES http_client_test.cc DEPS tusk::common_http_client LABELS integration)
