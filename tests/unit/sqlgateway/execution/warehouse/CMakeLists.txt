if(TUSK_HAS_SQL)
  tusk_test(sqlgateway_warehouse_test SOURCES checkpoint_format_test.cc column_grants_test.cc commit_rights_test.cc compaction_test.cc numeric_scales_test.cc portable_checks_test.cc privilege_changes_test.cc transaction_test.cc warehouse_test.cc
    DEPS tusk::sqlgateway_warehouse tusk::tests_fake_file_system)
endif()
