tusk_library(common_storage
  SOURCES
    check_close.cc
    disk.cc
    durable_names_env.cc
    forgetful_disk.cc
    key_value_store.cc
    memory_disk.cc
    memory_tree.cc
    sparse_bytes.cc
    temporary_files.cc
  ALONE  # the simulation puts functions of its own in place of these, which the linker can do between objects only
    crc32c.cc
    posix_disk.cc
    private_files.cc
  DEPS tusk::common_base leveldb::leveldb PkgConfig::isal)
