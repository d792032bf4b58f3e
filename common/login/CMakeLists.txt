# GSSAPI and OpenLDAP are loaded when a setting needs them, so only their headers are used here.
find_path(TUSK_GSSAPI_INCLUDE_DIR gssapi/gssapi_ext.h REQUIRED)
find_path(TUSK_LDAP_INCLUDE_DIR ldap.h REQUIRED)
tusk_library(common_login
  SOURCES delegation_token.cc digest_layer.cc digest_md5.cc gssapi_sasl.cc jwt.cc jwt_keys.cc kerberos.cc ldap_directory.cc logins.cc
          named_users.cc principal_rules.cc proxy_users.cc sasl_server.cc
  DEPS tusk::common_base tusk::common_config tusk::common_http_client tusk::common_json tusk::common_net OpenSSL::Crypto ${CMAKE_DL_LIBS})
tusk_library(common_web_login SOURCES web_login.cc DEPS tusk::common_http tusk::common_login)
