tusk_test(cluster_net_test
  SOURCES balancer_text_test.cc finding_test.cc host_facts_test.cc diagnose_clocks_test.cc diagnose_routes_test.cc kernel_settings_test.cc
          members_test.cc reach_test.cc socket_groups_test.cc
  DEPS tusk::cluster_net tusk::sqlgateway_protocol)
