add_library(tusk_ingest_databases_change_source INTERFACE)
add_library(tusk::ingest_databases_change_source ALIAS tusk_ingest_databases_change_source)
target_link_libraries(tusk_ingest_databases_change_source INTERFACE tusk::common_base)
tusk_library(ingest_databases_pgoutput SOURCES postgres/pgoutput.cc DEPS tusk::ingest_databases_change_source)
if(NOT TUSK_HAS_DATABASES)
  return()
endif()
tusk_library(ingest_databases_changes SOURCES change_files.cc change_spool.cc net_changes.cc numeric_width.cc subscription_options.cc subscription_state.cc
  DEPS tusk::common_json tusk::dfs_client tusk::ingest_databases_address tusk::ingest_databases_change_source tusk::sqlgateway_protocol tusk::sqlgateway_rowlog)
tusk_library(ingest_databases_replicas
  SOURCES column_changes.cc enum_types.cc history.cc history_rules.cc key_indexes.cc maintenance.cc replica.cc replica_searches.cc staged_changes.cc view_columns.cc workspace.cc
  DEPS tusk::ingest_databases_changes tusk::sqlgateway_warehouse)
tusk_library(ingest_databases_follower SOURCES background_copy.cc batch.cc batch_copies.cc follower.cc follower_copies.cc
  DEPS tusk::ingest_databases_replicas tusk::sqlgateway_subscription_status)
tusk_library(ingest_databases_postgres_source
  SOURCES postgres/postgres_snapshot.cc postgres/postgres_source.cc postgres/publication.cc postgres/replication_stream.cc
    postgres/dropped_columns.cc postgres/logged_tables.cc postgres/revision.cc postgres/session.cc
  DEPS tusk::ingest_databases_changes tusk::ingest_databases_drivers tusk::ingest_databases_pgoutput)
tusk_library(ingest_databases_sources SOURCES open_source.cc requests.cc
  DEPS tusk::ingest_databases_postgres_source tusk::sqlgateway_remote
    tusk::ingest_databases_binlog tusk::ingest_databases_debezium tusk::ingest_databases_polling)
# The gateway looks for it beside itself.
tusk_binary(tusk_sqlsubscriptions SHARED SOURCES job.cc main.cc supervisor.cc
  DEPS tusk::common_config tusk::common_security tusk::ingest_databases_follower tusk::ingest_databases_sources)
set_target_properties(tusk_sqlsubscriptions PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/tusk")
add_dependencies(sql_programs tusk_sqlsubscriptions)
