if(TUSK_HAS_SQL)
  tusk_library(sqlgateway_worker
    SOURCES authorize.cc catalog_tables.cc channel.cc control.cc extended_query.cc row_changes.cc run_query.cc session.cc session_statements.cc settings.cc staged_changes.cc stages.cc transaction_statements.cc
      inert_settings.cc nested_tables.cc statement_texts.cc truncate_full.cc typed_statement.cc
      operations/convert_files.cc operations/copy_files.cc operations/export_files.cc
      operations/alter_table.cc operations/copy.cc operations/create_table.cc operations/create_view.cc operations/delete.cc operations/drop.cc
      hive/alter.cc hive/create_and_drop.cc hive/external_partitions.cc hive/file_changes.cc hive/file_writer.cc hive/hive.cc hive/hive_table.cc
      hive/insert_rows.cc hive/load.cc hive/partitions.cc hive/plain_overwrite.cc hive/show.cc hive/database_attributes.cc hive/dumped_labels.cc hive/register.cc
      operations/default_privileges.cc operations/explain.cc operations/grant.cc operations/indexes.cc operations/insert.cc operations/maintain.cc operations/merge.cc operations/query.cc operations/steps.cc operations/update.cc
      operations/create_model.cc operations/optimize.cc operations/autovacuum.cc operations/undo.cc operations/undrop.cc operations/restore_ingested.cc operations/restore_schema.cc operations/unnamed_schema.cc
      operations/wait_for_view.cc system/model_list.cc system/table_listings.cc system/lineage_tables.cc system/table_sources.cc
      client_messages.cc insert_batch.cc session_batches.cc session_replies.cc
      locks/advisory_locks.cc locks/lock_files.cc
      operations/comment.cc operations/conflict_keys.cc operations/constraints.cc operations/dependents.cc operations/expressions.cc operations/foreign_keys.cc operations/like.cc
      operations/materialized_views.cc operations/object_statements.cc operations/partitions.cc operations/rename.cc operations/sequences.cc
      operations/time_literals.cc operations/truncate.cc operations/user_functions.cc operations/user_types.cc
      system/built_in_objects.cc system/catalog_registry.cc system/constraint_tables.cc system/continuous_view_table.cc system/definition_texts.cc system/dependency_tables.cc
      system/object_functions.cc system/object_names.cc system/privilege_functions.cc system/relation_description.cc system/relation_tables.cc
      system/partition_tables.cc system/system_catalog.cc system/type_tables.cc system/view_columns.cc
    DEPS tusk::common_base tusk::common_config tusk::common_json tusk::common_process tusk::common_security tusk::dfs_client tusk::sqlgateway_catalog tusk::sqlgateway_dialect tusk::sqlgateway_engine tusk::sqlgateway_files tusk::sqlgateway_jobs tusk::mapreduce_client tusk::sqlgateway_protocol
         tusk::sqlgateway_hive_functions tusk::sqlgateway_models tusk::sqlgateway_rowlog tusk::sqlgateway_tables tusk::sqlgateway_view_plan tusk::sqlgateway_warehouse)
  tusk_library(sqlgateway_worker_remote
    SOURCES remote/catalog_tables.cc remote/dispatch.cc remote/foreign_insert.cc remote/foreign_scan.cc remote/foreign_tables.cc
      remote/remote_context.cc remote/servers.cc remote/sorted_scan.cc remote/subscriptions.cc remote/user_mappings.cc
    DEPS tusk::sqlgateway_foreign_requests tusk::sqlgateway_remote tusk::sqlgateway_sorted_table tusk::sqlgateway_subscription_status tusk::sqlgateway_worker)
  tusk_library(sqlgateway_worker_metastore
    SOURCES metastore/databases.cc metastore/dispatch.cc metastore/partition_changes.cc metastore/served_partitions.cc metastore/served_table.cc metastore/table_changes.cc
    DEPS tusk::sqlgateway_metastore tusk::sqlgateway_worker)
  tusk_binary(tusk_sqlworker SHARED SOURCES main.cc DEPS tusk::sqlgateway_worker_metastore tusk::sqlgateway_worker_remote)
  add_dependencies(sql_programs tusk_sqlviews)  # The gateway starts both.
  set_target_properties(tusk_sqlworker PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/tusk")
endif()
