tusk_library(common_s3_signing SOURCES signing.cc DEPS tusk::common_base OpenSSL::Crypto)
tusk_library(common_s3
  SOURCES account.cc bucket.cc current_account.cc patience.cc replies.cc signature.cc transport.cc
  DEPS tusk::common_base tusk::common_config tusk::common_http tusk::common_storage tusk::common_s3_signing tusk::common_xml OpenSSL::Crypto CURL::libcurl)
