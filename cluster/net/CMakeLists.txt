tusk_library(cluster_net
  SOURCES ask.cc balancer_text.cc connect_all.cc daemon_facts.cc finding.cc host_facts.cc diagnose_clocks.cc diagnose_machines.cc diagnose_routes.cc
          kernel_settings.cc members.cc pages.cc probers.cc reach.cc socket_groups.cc tcp_sockets.cc
  DEPS tusk::cluster_launcher tusk::common_base tusk::common_config tusk::common_http tusk::common_json tusk::common_rpc tusk::common_security
       tusk::coordination_protocol tusk::dfs_protocol tusk::mapreduce_protocol tusk::common_http_client)
tusk_library(cluster_net_commands
  SOURCES balancers.cc check.cc commands.cc connections.cc matrix.cc monitor.cc pools.cc test.cc tune.cc
  DEPS tusk::cluster_net tusk::common_cli)
