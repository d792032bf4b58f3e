# The definitions of servers and subscriptions. The programs that connect to other databases are in ingest/databases.
tusk_library(sqlgateway_remote SOURCES catalog_store.cc environment.cc connector_link.cc remote_catalog.cc subscription.cc
  DEPS tusk::common_base tusk::common_json tusk::common_process tusk::dfs_client tusk::sqlgateway_protocol)
tusk_library(sqlgateway_foreign_requests SOURCES foreign_requests.cc DEPS tusk::sqlgateway_remote)
tusk_library(sqlgateway_sorted_table SOURCES sorted_table.cc DEPS tusk::sqlgateway_remote)
