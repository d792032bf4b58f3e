tusk_library(cluster_doctor
  SOURCES command.cc gather.cc health.cc diagnose.cc diagnose_coverage.cc diagnose_files.cc diagnose_flows.cc diagnose_ingest.cc diagnose_jobs.cc
    diagnose_masters.cc diagnose_services.cc diagnose_subscriptions.cc diagnose_tablets.cc metric_values.cc probes.cc support_bundle.cc
  DEPS tusk::cluster_logs tusk::cluster_net tusk::common_cli tusk::common_security tusk::coordination_client tusk::coordination_master tusk::dfs_client tusk::mapreduce_commands tusk::common_process)
