tusk_test(sqlgateway_catalog_test SOURCES catalog_test.cc default_privileges_test.cc definition_test.cc passwords_test.cc sequence_test.cc DEPS tusk::sqlgateway_catalog tusk::tests_fake_file_system)
