tusk_library(sqlgateway_view_discovery SOURCES view_discovery.cc view_leases.cc view_status.cc DEPS tusk::common_base tusk::common_json tusk::dfs_client tusk::sqlgateway_file_names)
if(TUSK_HAS_SQL)
  # What a SQL session needs to define a continuous view.
  tusk_library(sqlgateway_view_plan
    SOURCES aggregate_plan.cc join_keys.cc query_shape.cc rank_plan.cc view_options.cc view_plan.cc view_queries.cc
      view_state.cc
    DEPS tusk::common_base tusk::common_json tusk::sqlgateway_analyzer tusk::sqlgateway_dialect tusk::sqlgateway_view_discovery
      tusk::sqlgateway_warehouse)
  tusk_library(sqlgateway_kafka_values SOURCES kafka_values.cc DEPS tusk::common_avro tusk::common_text tusk::sqlgateway_files)
  tusk_library(sqlgateway_views
    SOURCES directory_input.cc joined_rows.cc kafka_input.cc maintainer.cc micro_batch.cc row_difference.cc table_input.cc view_job.cc
      view_position.cc
    DEPS tusk::mapreduce_datastream tusk::sqlgateway_kafka_values tusk::sqlgateway_view_discovery tusk::sqlgateway_view_plan)
  # The gateway looks for it beside itself.
  tusk_binary(tusk_sqlviews SHARED SOURCES main.cc DEPS tusk::common_config tusk::common_security tusk::sqlgateway_views)
  set_target_properties(tusk_sqlviews PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/tusk")
endif()
