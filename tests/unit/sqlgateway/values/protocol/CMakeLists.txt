tusk_test(sqlgateway_protocol_test SOURCES copy_test.cc hidden_passwords_test.cc session_state_test.cc sql_error_test.cc DEPS tusk::sqlgateway_protocol)
