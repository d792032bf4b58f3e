tusk_library(mapreduce_io
  SOURCES file_pack.cc fixed_record_reader.cc line_reader.cc local_stream.cc output_file.cc pack_splits.cc pinned_file.cc
    sequence_encoder.cc sequence_reader.cc side_data.cc side_data_version.cc split_files.cc split_group.cc split_pile.cc
    split_source.cc splits.cc whole_file_reader.cc
  ALONE avro_files.cc  # so that only programs that use Avro link it
  DEPS tusk::common_avro tusk::common_base tusk::common_compress tusk::common_config tusk::common_seqfile tusk::common_storage tusk::dfs_client tusk::mapreduce_api
       tusk::mapreduce_protocol)
