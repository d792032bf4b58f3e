tusk_library(common_net
  SOURCES admission.cc admission_policy.cc local_accounts.cc peer_account.cc refused_connections.cc
          authority.cc connection_share.cc data_server.cc endpoint.cc host_addresses.cc listener.cc local_socket.cc message_stream.cc own_address.cc
          secure_channel.cc socket.cc socket_address.cc tls.cc tls_reload.cc token.cc token_state.cc wire_security.cc
  ALONE gcm_gcrypt.cc gcm_multi_buffer.cc wide_aes.cc
  DEPS tusk::common_base OpenSSL::SSL)
