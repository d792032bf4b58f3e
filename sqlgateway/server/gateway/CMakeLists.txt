# What is said before a session and around its statements, apart from sockets and processes.
tusk_library(sqlgateway_handshake
  SOURCES activity.cc protocol_state.cc startup_response.cc handshake.cc messages.cc refusal.cc scram.cc startup_packet.cc users.cc
  DEPS tusk::common_base tusk::common_login tusk::sqlgateway_protocol OpenSSL::Crypto)
tusk_library(sqlgateway_gateway
  SOURCES client_socket.cc command.cc gateway.cc metastore_call.cc metastore_server.cc metastore_user.cc pages.cc session.cc compactor.cc failing_views.cc background_process.cc worker.cc worker_process.cc workers.cc
  DEPS tusk::sqlgateway_handshake tusk::sqlgateway_remote tusk::sqlgateway_view_discovery tusk::common_cli tusk::common_config tusk::common_http tusk::common_net tusk::common_observe tusk::common_runtime tusk::common_process
    tusk::sqlgateway_metastore_protocol tusk::sqlgateway_subscription_monitor)
