tusk_test(common_storage_test
  SOURCES
    crc32c_test.cc
    disk_contract_test.cc
    forgetful_disk_test.cc
    key_value_store_test.cc
    private_files_test.cc
    temporary_files_test.cc
  DEPS tusk::common_storage)
