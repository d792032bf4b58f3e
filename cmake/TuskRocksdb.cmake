# TUSK_HAS_TABLETS says whether there is all that tablet servers need: RocksDB, Thrift and gRPC.
find_library(TUSK_ROCKSDB rocksdb)
find_path(TUSK_ROCKSDB_HEADERS rocksdb/db.h)
# The static library adds only the few objects that are used, and no dependency to the packages.
find_library(TUSK_THRIFT libthrift.a)
set(TUSK_HAS_TABLETS OFF)
if(TUSK_HAS_GRPC AND TUSK_ROCKSDB AND TUSK_ROCKSDB_HEADERS AND TUSK_THRIFT)
  set(TUSK_HAS_TABLETS ON)
elseif(TUSK_HAS_GRPC)
  message(STATUS "tusk tabletserver: not built; run cluster/setup, which brings librocksdb-dev and libthrift-dev")
endif()
