tusk_test(sqlgateway_gateway_test
  SOURCES activity_test.cc protocol_state_test.cc handshake_test.cc messages_test.cc scram_test.cc startup_packet_test.cc
  DEPS tusk::sqlgateway_handshake)
