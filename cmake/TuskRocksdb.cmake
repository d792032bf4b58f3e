# TUSK_HAS_TABLETS says whether there is all that tablet servers need: RocksDB and gRPC.
find_library(TUSK_ROCKSDB rocksdb)
find_path(TUSK_ROCKSDB_HEADERS rocksdb/db.h)
set(TUSK_HAS_TABLETS OFF)
if(TUSK_HAS_GRPC AND TUSK_ROCKSDB AND TUSK_ROCKSDB_HEADERS)
  set(TUSK_HAS_TABLETS ON)
elseif(TUSK_HAS_GRPC)
  message(STATUS "tusk tabletserver: not built; run cluster/setup, which brings librocksdb-dev")
endif()
