tusk_library(ingest_databases_comparison SOURCES comparison.cc value_form.cc DEPS tusk::ingest_databases_address OpenSSL::Crypto)
if(TUSK_HAS_DATABASES)
  tusk_library(ingest_databases_verify SOURCES aligned_snapshots.cc table_check.cc verify_tool.cc
    DEPS tusk::ingest_databases_binlog tusk::ingest_databases_comparison tusk::ingest_databases_tool
         tusk::sqlgateway_remote tusk::sqlgateway_subscription_status)
endif()
