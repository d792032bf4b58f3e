tusk_library(sqlgateway_batch_plan SOURCES batch_plan.cc file_list_codec.cc hot_keys.cc runtime_filter.cc key_ranges.cc replanner.cc stage_counters.cc stage_name.cc DEPS tusk::common_base tusk::dfs_client tusk::sqlgateway_protocol tusk::sqlgateway_tables)
if(TUSK_HAS_SQL)
  tusk_library(sqlgateway_jobs
    SOURCES batch.cc cluster_job.cc batch_program.cc database.cc progress_reporter.cc exchange.cc fragment_runner.cc plan_aggregates.cc plan_fragmenter.cc plan_keys.cc
            plan_determinism.cc plan_sizes.cc stage_profiles.cc plan_file.cc table_keys.cc table_pruning.cc table_split.cc
            fragment_builder.cc partial_aggregation.cc plan_ctes.cc plan_joins.cc plan_samples.cc plan_set_operations.cc plan_sorts.cc plan_windows.cc
            plan_writes.cc range_exchange.cc cluster_limits.cc
    DEPS tusk::common_base tusk::common_json tusk::dfs_client tusk::common_storage tusk::mapreduce_api tusk::mapreduce_client tusk::mapreduce_io tusk::mapreduce_task tusk::sqlgateway_batch_plan
         tusk::sqlgateway_engine tusk_duckdb)
  # What TaskTrackers run; the gateway looks for it beside itself.
  tusk_binary(tusk_sql_batch SHARED SOURCES main.cc DEPS tusk::mapreduce tusk::sqlgateway_jobs)
  set_target_properties(tusk_sql_batch PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/tusk")
endif()
