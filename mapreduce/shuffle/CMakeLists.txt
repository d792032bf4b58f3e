tusk_library(mapreduce_shuffle
  SOURCES block_codec.cc cut_segment.cc event_server.cc index_cache.cc nonblocking_socket.cc segment.cc segment_reader.cc segment_writer.cc
          shuffle_client.cc shuffle_reply.cc shuffle_server.cc spare_files.cc task_file.cc
  DEPS tusk::common_base tusk::common_net tusk::common_storage tusk::mapreduce_api tusk::mapreduce_protocol PkgConfig::lz4
       PkgConfig::zstd)
