if(NOT TUSK_HAS_PG_QUERY)
  return()
endif()
tusk_test(sqlgateway_dialect_test
  SOURCES limits_test.cc literals_test.cc parse_test.cc scanner_test.cc statements_test.cc words_test.cc
  DEPS tusk::sqlgateway_dialect)
# Reads statements, one a line, and writes what DuckDB gets: for compare.py.
tusk_binary(sql_words SOURCES sql_words.cc DEPS tusk::sqlgateway_dialect)
