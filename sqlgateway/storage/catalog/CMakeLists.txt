tusk_library(sqlgateway_catalog SOURCES catalog.cc catalog_versions.cc default_privileges.cc definition.cc password_migration.cc passwords.cc privileges.cc sequence.cc stored_privileges.cc wide_access.cc DEPS tusk::common_base tusk::common_json tusk::dfs_client tusk::sqlgateway_file_names tusk::sqlgateway_tables)
# Apart from the catalog, which the program tusk does not link.
tusk_library(sqlgateway_file_names SOURCES file_names.cc DEPS tusk::common_base)
