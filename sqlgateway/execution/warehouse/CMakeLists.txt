if(TUSK_HAS_SQL)
  tusk_library(sqlgateway_warehouse
    SOURCES access_control.cc analysis.cc checkpoint_format.cc column_grants.cc commit.cc compaction.cc field_properties.cc file_tables.cc name_binding.cc
      name_resolver.cc packed_files.cc privilege_changes.cc repeatable_read.cc row_log.cc search_path.cc sequences.cc table_lookup.cc table_name.cc transaction.cc unflushed_rows.cc unique_keys.cc warehouse.cc write_rows.cc
      copy_rows.cc dropped_objects.cc key_search.cc row_lookup.cc temporary_tables.cc
      dependencies.cc indexed_dependencies.cc numeric_scales.cc partitions.cc row_conditions.cc lock_conflicts.cc row_locks.cc table_locks.cc
      renamed_references.cc table_properties.cc user_objects.cc
      changed_rows.cc data_files.cc deletion_vectors.cc delta_properties.cc portable_checks.cc table_checks.cc
      adopted_files.cc parquet_footers.cc parquet_values.cc upsert.cc change_feed.cc kafka_tables.cc read_versions.cc
    DEPS tusk::common_base tusk::common_json tusk::dfs_client tusk::sqlgateway_analyzer tusk::sqlgateway_batch_plan tusk::sqlgateway_catalog tusk::sqlgateway_dialect tusk::sqlgateway_engine
         tusk::sqlgateway_files tusk::sqlgateway_protocol tusk::sqlgateway_rowlog tusk::sqlgateway_tables)
endif()
