tusk_library(sqlgateway_view_discovery SOURCES view_discovery.cc view_leases.cc view_status.cc DEPS tusk::common_base tusk::common_json tusk::dfs_client tusk::sqlgateway_file_names)
if(TUSK_HAS_SQL)
  # What a SQL session needs to define a continuous view.
  tusk_library(sqlgateway_view_plan
    SOURCES aggregate_plan.cc change_terms.cc group_keys.cc group_rewrites.cc join_keys.cc query_expansion.cc query_rewrites.cc query_shape.cc
      query_text.cc rank_plan.cc recomputed_keys_plan.cc state_tables.cc step_plan.cc step_splitter.cc view_options.cc view_plan.cc view_queries.cc
      latest_offsets.cc staged_rows.cc view_position.cc view_state.cc
    DEPS tusk::common_base tusk::common_json tusk::sqlgateway_analyzer tusk::sqlgateway_dialect tusk::sqlgateway_view_discovery
      tusk::common_net tusk::common_process tusk::mapreduce_protocol tusk::sqlgateway_warehouse)
  tusk_library(sqlgateway_kafka_values SOURCES kafka_values.cc DEPS tusk::common_avro tusk::common_text tusk::sqlgateway_files)
  tusk_library(sqlgateway_views
    SOURCES directory_input.cc joined_rows.cc kafka_input.cc maintainer.cc micro_batch.cc row_difference.cc table_input.cc view_job.cc
      cluster_queries.cc micro_batch_state.cc topic_source.cc view_waiters.cc
    DEPS tusk::mapreduce_client tusk::sqlgateway_jobs tusk::mapreduce_datastream tusk::sqlgateway_kafka_values tusk::sqlgateway_view_discovery tusk::sqlgateway_view_plan)
  # The gateway looks for it beside itself.
  tusk_binary(tusk_sqlviews SHARED SOURCES main.cc view_handover.cc view_task.cc
    DEPS tusk::mapreduce tusk::common_process tusk::common_config tusk::common_security tusk::sqlgateway_views)
  set_target_properties(tusk_sqlviews PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/tusk")
endif()
