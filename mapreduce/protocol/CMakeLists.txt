tusk_schema(mapreduce_schema job.capnp jobtracker.capnp tasktracker.capnp shuffle.capnp)
tusk_library(mapreduce_protocol
  SOURCES ids.cc sha256.cc split_table.cc
  DEPS tusk::common_base tusk::common_rpc tusk::mapreduce_schema OpenSSL::Crypto)
