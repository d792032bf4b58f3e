tusk_library(tablets_command SOURCES tablet_daemon.cc DEPS tusk::common_cli tusk::common_http tusk::common_process tusk::tablets_bigtable tusk::tablets_hbase
  tusk::tablets_hbase_rpc tusk::tablets_load_service)
