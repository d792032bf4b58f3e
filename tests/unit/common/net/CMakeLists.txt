tusk_test(common_net_test SOURCES admission_policy_test.cc endpoint_test.cc token_state_test.cc token_test.cc wide_aes_test.cc DEPS tusk::common_net tusk::common_runtime)
