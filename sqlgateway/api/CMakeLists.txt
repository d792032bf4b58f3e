if(TUSK_HAS_SQL)
  tusk_library(sqlgateway_api
    SOURCES field_fit.cc row_codec.cc table_job.cc table_plan.cc table_reader.cc table_writer.cc
    DEPS tusk::common_base tusk::dfs_client tusk::mapreduce tusk::sqlgateway_batch_plan tusk::sqlgateway_dialect tusk::sqlgateway_engine tusk::sqlgateway_tables tusk::sqlgateway_worker)
endif()
