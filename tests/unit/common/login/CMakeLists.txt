tusk_test(common_login_test SOURCES digest_md5_test.cc logins_test.cc named_users_test.cc names_test.cc DEPS tusk::common_login)
