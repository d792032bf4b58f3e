tusk_library(sqlgateway_subscription_status SOURCES status.cc DEPS tusk::common_base tusk::common_json tusk::dfs_client)
