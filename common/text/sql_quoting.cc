#include "common/text/sql_quoting.h"

#include "common/text/ascii.h"

namespace tusk::text {
namespace {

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
