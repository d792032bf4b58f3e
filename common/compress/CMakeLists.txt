tusk_library(common_compress
  SOURCES bzip2_blocks.cc format.cc hadoop_blocks.cc stream_decoders.cc stream_encoders.cc
  DEPS tusk::common_base BZip2::BZip2 PkgConfig::lz4 PkgConfig::snappy PkgConfig::zlib PkgConfig::zstd)
# Apart from the others, so that only the readers of logs link liblzma for it.
tusk_library(common_xz SOURCES xz.cc DEPS tusk::common_compress PkgConfig::lzma)
