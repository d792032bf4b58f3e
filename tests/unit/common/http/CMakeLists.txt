tusk_test(common_http_test SOURCES login_test.cc monitoring_targets_test.cc origin_test.cc page_files_test.cc status_page_test.cc url_test.cc DEPS tusk::common_http)
tusk_test(common_http_client_test SOURCES client_message_test.cc DEPS tusk::common_http_client)
