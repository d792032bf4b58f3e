#include "common/text/sql_quoting.h"

#include "common/text/ascii.h"

namespace tusk::text {
namespace {

// The key words of PostgreSQL 15 that cannot be used as every kind of name (its manual, appendix C), each between two spaces.
constexpr std::string_view kQuotedKeywords =
    " all analyse analyze and any array as asc asymmetric authorization between bigint binary bit boolean both case cast char "
    "character check coalesce collate collation column concurrently constraint create cross current_catalog current_date "
    "current_role current_schema current_time current_timestamp current_user dec decimal default deferrable desc distinct do "
    "else end except exists extract false fetch float for foreign freeze from full grant greatest group grouping having "
    "ilike in initially inner inout int integer intersect interval into is isnull join lateral leading least left like limit "
    "localtime localtimestamp national natural nchar none normalize not notnull null nullif numeric offset on only or order "
    "out outer overlaps overlay placing position precision primary real references returning right row select session_user "
    "setof similar smallint some substring symmetric table tablesample then time timestamp to trailing treat trim true union "
    "unique user using values varchar variadic verbose when where window with xmlattributes xmlconcat xmlelement xmlexists "
    "xmlforest xmlnamespaces xmlparse xmlpi xmlroot xmlserialize xmltable ";

std::string DuckDbString(std::string_view value) {
  if (value.find('\0') == value.npos) return EncloseInQuotes(value, '\'');
  std::string call = "concat(";
  for (size_t at = value.find('\0'); at != value.npos; at = value.find('\0')) {
    call += EncloseInQuotes(value.substr(0, at), '\'') + ", chr(0), ";
    value.remove_prefix(at + 1);
  }
  return call + EncloseInQuotes(value, '\'') + ")";
}

std::string HiveString(std::string_view value) {
  std::string literal = "'";
  for (const char c : value) {
    if (static_cast<unsigned char>(c) < ' ') {
      literal += {'\\', '0', static_cast<char>('0' + c / 8), static_cast<char>('0' + c % 8)};
      continue;
    }
    if (c == '\'' || c == '\\') literal += '\\';
    literal += c;
  }
  return literal + "'";
}

}  // namespace

std::string QuoteSqlName(std::string_view name, SqlDialect dialect) {
  return EncloseInQuotes(name, dialect == SqlDialect::kMysql || dialect == SqlDialect::kHive ? '`' : '"');
}

std::string QuoteSqlNameIfNeeded(std::string_view name) {
  const bool is_bare = IsPlainSqlName(name) && kQuotedKeywords.find(EncloseInQuotes(name, ' ')) == name.npos;
  return is_bare ? std::string(name) : QuoteSqlName(name);
}

std::string QuoteSqlString(std::string_view value, SqlDialect dialect) {
  switch (dialect) {
    case SqlDialect::kStandard: break;
    case SqlDialect::kPostgres: return (value.find('\\') == value.npos ? "'" : "E'") + DoubleCharacters(value, "'\\") + "'";
    case SqlDialect::kDuckDb: return DuckDbString(value);
    case SqlDialect::kMysql: return EncloseInQuotes(DoubleCharacters(value, "\\"), '\'');
    case SqlDialect::kHive: return HiveString(value);
  }
  return EncloseInQuotes(value, '\'');
}

bool IsPlainSqlName(std::string_view name) {
  for (const char c : name) {
    if ((c < 'a' || c > 'z') && !IsDigit(c) && c != '_') return false;
  }
  return !name.empty() && !IsDigit(name[0]);
}

std::string EncloseInQuotes(std::string_view value, char quote) {
  std::string quoted;
  quoted.reserve(value.size() + 2);
  quoted += quote;
  for (size_t at = value.find(quote); at != value.npos; at = value.find(quote)) {
    quoted += value.substr(0, at + 1);
    quoted += quote;
    value.remove_prefix(at + 1);
  }
  quoted += value;
  quoted += quote;
  return quoted;
}

std::string DoubleCharacters(std::string_view value, std::string_view characters) {
  std::string doubled;
  for (const char c : value) doubled.append(characters.find(c) == characters.npos ? 1 : 2, c);
  return doubled;
}

}  // namespace tusk::text
