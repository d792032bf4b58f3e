# The only place that includes DuckDB.
if(TUSK_HAS_SQL)
  tusk_library(sqlgateway_engine
    SOURCES aggregates.cc arithmetic.cc bytea_concat.cc casts.cc copy_stream.cc definitions.cc deleted_rows.cc dfs_files.cc engine.cc engine_rows.cc errors.cc exact_numbers.cc
            file_index.cc float_sum.cc key_pushdown.cc packed_rows.cc parameter.cc parameter_places.cc partition_filter.cc plan_cache.cc row_encoder.cc table_files.cc table_names.cc types.cc
            text_input.cc value_text.cc virtual_tables.cc
    DEPS tusk::common_base tusk::common_json tusk::dfs_client tusk::sqlgateway_dialect tusk::sqlgateway_files tusk::sqlgateway_protocol tusk::sqlgateway_tables tusk_duckdb)
endif()
