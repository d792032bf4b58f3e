tusk_library(ingest_databases_address SOURCES address.cc address_options.cc mysql_values.cc rows.cc type_mapping.cc DEPS tusk::common_base tusk::common_text)
if(TUSK_HAS_DATABASES)
  tusk_library(ingest_databases_drivers SOURCES connection.cc mysql_connection.cc odbc_connection.cc postgres_connection.cc snapshot.cc
    DEPS tusk::common_postgres tusk::ingest_databases_address PkgConfig::libpq PkgConfig::libmariadb PkgConfig::odbc)
endif()
