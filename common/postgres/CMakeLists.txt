# This library needs libpq neither to compile nor to link.
tusk_library(common_postgres
  SOURCES connection.cc
  DEPS tusk::common_base)
