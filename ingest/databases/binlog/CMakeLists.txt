tusk_library(ingest_databases_binlog_decoder
  SOURCES binary_json.cc cascades.cc catalog.cc column_edits.cc compression.cc event.cc gtid.cc log_reader.cc position.cc row_decoder.cc row_image.cc scalars.cc
          settings.cc statement.cc table_changes.cc table_map.cc tokens.cc transcoder.cc
  DEPS tusk::common_compress tusk::common_text tusk::ingest_databases_address tusk::ingest_databases_change_source PkgConfig::zlib)
if(TUSK_HAS_DATABASES)
  tusk_library(ingest_databases_binlog SOURCES binlog_source.cc log_snapshot.cc log_stream.cc server.cc
    DEPS tusk::ingest_databases_binlog_decoder tusk::ingest_databases_changes tusk::ingest_databases_drivers)
endif()
