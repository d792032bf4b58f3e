// Quotes names and strings for SQL. To put them into a statement, use FormatSql of sql_template.h.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

namespace tusk::text {

enum class SqlDialect {
  // Tusk, DuckDB, and PostgreSQL with standard_conforming_strings. Their parsers refuse a string that contains NUL.
  kStandard,
  // PostgreSQL with any settings. A string with a backslash becomes E'...', as in quote_literal().
  kPostgres,
  // A string that contains NUL becomes an expression, which cannot stand where the grammar needs a literal.
  kDuckDb,
  // MySQL and MariaDB in UTF-8, without NO_BACKSLASH_ESCAPES.
  kMysql,
  kHive,
};

// Always quotes, so that the name can be a keyword.
std::string QuoteSqlName(std::string_view name, SqlDialect dialect = SqlDialect::kStandard);
std::string QuoteSqlString(std::string_view value, SqlDialect dialect = SqlDialect::kStandard);
// Quotes as quote_ident() does: unless PostgreSQL would read the name unchanged.
std::string QuoteSqlNameIfNeeded(std::string_view name);

// Returns whether the name needs quotes only if it is a keyword. Each grammar has its own keywords.
bool IsPlainSqlName(std::string_view name);

// These serve quotes that are known only at run time, and text that goes between existing quotes.
std::string EncloseInQuotes(std::string_view value, char quote);
std::string DoubleCharacters(std::string_view value, std::string_view characters);

}  // namespace tusk::text
