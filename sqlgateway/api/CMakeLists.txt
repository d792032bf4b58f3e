if(TUSK_HAS_SQL)
  tusk_library(sqlgateway_api
    SOURCES external_table.cc field_fit.cc file_follower.cc file_rows.cc gateway_loader.cc new_rows.cc row_codec.cc
      table_follower.cc table_job.cc table_plan.cc table_position.cc table_reader.cc table_writer.cc
    ALONE table_sink.cc table_stream.cc  # so that jobs link nothing of streams
    DEPS tusk::common_base tusk::common_postgres tusk::common_security tusk::dfs_client tusk::mapreduce tusk::sqlgateway_batch_plan tusk::sqlgateway_dialect tusk::sqlgateway_engine tusk::sqlgateway_tables tusk::sqlgateway_warehouse
         tusk::mapreduce_datastream)
endif()
