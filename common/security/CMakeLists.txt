tusk_schema(common_security_schema tokens.capnp)
tusk_library(common_security
  SOURCES client_credentials.cc issued_tokens.cc make_files.cc token_follower.cc token_registry.cc use_security.cc
  DEPS tusk::common_base tusk::common_config tusk::common_net tusk::common_rpc tusk::common_runtime tusk::common_security_schema
       tusk::common_storage)
tusk_library(common_s3_keys SOURCES s3_keys.cc DEPS tusk::common_net tusk::common_s3_signing)
