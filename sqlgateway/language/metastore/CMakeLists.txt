# The gateway needs only the first, and so links none of Hive's language.
tusk_library(sqlgateway_metastore_protocol SOURCES calls.cc methods.cc objects.cc DEPS tusk::common_thrift tusk::sqlgateway_protocol)
tusk_library(sqlgateway_metastore SOURCES import_script.cc partition_filter.cc table_mapping.cc DEPS tusk::sqlgateway_hive tusk::sqlgateway_metastore_protocol)
