# The only place that includes DuckDB.
if(TUSK_HAS_SQL)
  set(orc_source orc_absent.cc)
  set(orc_library "")
  if(TUSK_HAS_ORC)
    set(orc_source orc_file.cc)
    set(orc_library tusk_orc)
  endif()
  tusk_library(sqlgateway_engine
    SOURCES
      aggregates.cc
      arithmetic.cc
      array_assignment.cc
      array_builders.cc
      array_elements.cc
      array_functions.cc
      array_searches.cc
      array_shape.cc
      avro_export.cc
      avro_file.cc
      bytea_concat.cc
      casts.cc
      codec.cc
      codec_functions.cc
      codecs.cc
      column_statistics.cc
      copy_scan.cc
      copy_stream.cc
      definitions.cc
      deleted_rows.cc
      dfs_files.cc
      effectful_columns.cc
      engine.cc
      engine_rows.cc
      engine_type_codec.cc
      errors.cc
      exact_numbers.cc
      field_conversion.cc file_values.cc
      file_index.cc
      file_scan.cc
      fitter.cc
      float_functions.cc
      float_statistics.cc
      float_sum.cc
      held_file.cc
      hive_collections.cc
      hive_functions.cc
      json_functions.cc
      jsonb_type.cc
      key_pushdown.cc
      matched_lines.cc
      model_batches.cc
      model_description.cc
      model_functions.cc
      nested_codecs.cc
      number_codecs.cc
      numeric_aggregates.cc
      numeric_functions.cc
      numeric_operators.cc
      numeric_type.cc
      numeric_vectors.cc
      output_settings.cc
      packed_rows.cc
      parameter.cc
      parameter_places.cc
      parquet_calendar.cc parquet_columns.cc
      pattern_functions.cc
      percentiles.cc
      plan_cache.cc
      plan_columns.cc plan_names.cc
      pruning/constant_range.cc
      pruning/file_pruning.cc
      pruning/scaled_filters.cc
      pruning/log_counts.cc
      pruning/partition_filter.cc
      pruning/planned_reads.cc
      pruning/scan_files.cc
      query_profile.cc
      range_function.cc
      row_encoder.cc
      scalar_functions.cc
      row_pages.cc sorted_rows.cc
      string_aggregate.cc
      string_calls.cc
      string_codecs.cc
      string_functions.cc
      table_files.cc
      table_names.cc
      text_export.cc
      text_rows.cc
      text_scan.cc
      text_table.cc
      text_values.cc
      time_codecs.cc
      time_functions.cc
      time_values.cc
      typed_columns.cc
      typed_file.cc
      typed_scan.cc
      types.cc
      virtual_tables.cc
      zorder.cc
      ${orc_source}
    ALONE column_conditions.cc interval_correlation.cc key_conditions.cc volatile_filters.cc
    DEPS ${orc_library} tusk::common_avro tusk::common_base tusk::common_json tusk::dfs_client tusk::sqlgateway_dialect tusk::sqlgateway_files tusk::sqlgateway_hive_functions tusk::sqlgateway_learning PkgConfig::zlib tusk::sqlgateway_protocol tusk::sqlgateway_strings tusk::sqlgateway_tables tusk::sqlgateway_times tusk::sqlgateway_types tusk_duckdb)
endif()
