tusk_library(sqlgateway_catalog SOURCES catalog.cc definition.cc privileges.cc sequence.cc stored_privileges.cc DEPS tusk::common_base tusk::common_json tusk::dfs_client tusk::sqlgateway_tables)
