tusk_library(cluster_options
  SOURCES completion.cc generic_options.cc getconf.cc hadoop_files.cc hadoop_jar.cc hadoop_commands.cc hadoop_service_ids.cc
    load_config.cc manual_page.cc
  DEPS tusk::common_base tusk::common_cli tusk::common_config tusk::common_storage tusk::dfs_protocol EXPAT::EXPAT)
tusk_library(cluster_cli
  SOURCES command.cc command_trees.cc console_link.cc hadoop_client_files.cc hadoop_program.cc help.cc java_command.cc live_values.cc login_command.cc
    own_address.cc security_command.cc self_description.cc tusk.cc
  DEPS tusk::cluster_options tusk::ingest_collect_command tusk::cluster_launcher tusk::cluster_doctor tusk::cluster_logs tusk::cluster_trace
       tusk::cluster_backup tusk::cluster_haadmin tusk::cluster_net_commands
       tusk::dfs_command tusk::dfs_shell tusk::mapreduce_command tusk::mapreduce_commands tusk::mapreduce_distcp_options tusk::mapreduce_stream_commands
       tusk::coordination_command tusk::sqlgateway_gateway
       tusk::ingest_flags tusk::tablets_shell_flags tusk::sqlgateway_shell_text tusk::common_cli tusk::common_config tusk::common_observe tusk::common_s3_keys tusk::common_security tusk::common_web_login tusk::common_process)
tusk_binary(tusk SOURCES main.cc DEPS tusk::cluster_cli)
if(TUSK_HAS_INGEST)
  tusk_binary(tusk_ingest SHARED SOURCES ingest_main.cc DEPS tusk::cluster_cli tusk::ingest_command)
  target_link_options(tusk_ingest PRIVATE -Wl,--as-needed)
  set_target_properties(tusk_ingest PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/tusk")
endif()
if(TUSK_HAS_TABLETS)
  tusk_binary(tusk_tablets SHARED SOURCES tablets_main.cc DEPS tusk::cluster_cli tusk::tablets_command tusk::tablets_shell)
  target_link_options(tusk_tablets PRIVATE -Wl,--as-needed)
endif()
tusk_binary(tusk_flow SOURCES flow_main.cc DEPS tusk::cluster_cli tusk::cluster_users tusk::workflow_command)
add_dependencies(tusk_flow tusk_step)
if(TARGET tusk_console_command)
  tusk_binary(tusk_console SOURCES console_backups.cc console_main.cc DEPS tusk::cluster_cli tusk::cluster_full_backup tusk::console_command)
endif()
tusk_binary(tusk_s3gateway SOURCES s3gateway_main.cc DEPS tusk::cluster_cli tusk::dfs_s3)
tusk_binary(tusk_backups SOURCES backups_main.cc DEPS tusk::cluster_cli tusk::cluster_full_backup)
