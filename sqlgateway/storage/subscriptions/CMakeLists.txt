tusk_library(sqlgateway_subscription_status SOURCES status.cc DEPS tusk::common_base tusk::common_json tusk::dfs_client)
tusk_library(sqlgateway_subscription_monitor SOURCES health.cc monitor.cc
  DEPS tusk::common_observe tusk::sqlgateway_remote tusk::sqlgateway_subscription_status)
