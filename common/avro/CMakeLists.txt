tusk_library(common_avro
  SOURCES block_codec.cc container.cc datum.cc datum_json.cc defaults.cc evolution.cc resolution.cc schema.cc
  DEPS tusk::common_base tusk::common_compress tusk::common_json PkgConfig::isal PkgConfig::lzma PkgConfig::snappy)
