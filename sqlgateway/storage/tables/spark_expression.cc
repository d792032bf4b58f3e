#include "sqlgateway/storage/tables/spark_expression.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_quoting.h"
#include "common/text/sql_span.h"

namespace tusk::sql::tables {
namespace {

struct SparkToken {
  enum class Kind { kWord, kQuotedName, kString, kDoubleQuoted, kNumber, kSymbol, kUnreadable };
  Kind kind = Kind::kSymbol;
  size_t begin = 0, end = 0;
  // Without quotes and escapes.
  std::string value{};
};

// `words` has a space before and after each word.
bool IsAmong(std::string_view words, std::string_view word) { return words.find(" " + text::ToLower(word) + " ") != words.npos; }

constexpr std::string_view kSparkKeywords =
    " and or not is null true false in between like ilike case when then else end as distinct from date timestamp interval "
    "current_date current_timestamp ";
// These have the same meaning in both dialects.
constexpr std::string_view kSharedFunctions =
    " abs cast ceil ceiling char_length character_length coalesce contains current_date current_timestamp day floor greatest "
    "hour "
    "ifnull instr isnan least length lower ltrim minute month now nullif quarter replace round rtrim sign sqrt starts_with "
    "substr substring trim upper year ";

bool IsSparkDigit(char c) { return c >= '0' && c <= '9'; }
bool IsSparkWordPart(char c) { return IsSparkDigit(c) || c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

SparkToken ReadQuotedToken(std::string_view sql, size_t begin) {
  using Kind = SparkToken::Kind;
  const char quote = sql[begin];
  const text::SqlSpan span = text::ScanSqlSpan(sql, begin, text::kSparkSyntax);
  if (span.is_open()) return {Kind::kUnreadable, begin, sql.size()};
  SparkToken token{quote == '"' ? Kind::kDoubleQuoted : Kind::kString, begin, span.end};
  if (span.kind == text::SqlSpan::Kind::kName) token.kind = Kind::kQuotedName;
  for (size_t at = begin + 1; at < span.contents_end(); ++at) {
    if (sql[at] != quote && (sql[at] != '\\' || !span.has_backslash_escapes)) {
      token.value += sql[at];
      continue;
    }
    ++at;
    constexpr std::string_view kEscapes = "\\'\"`ntr", kEscaped = "\\'\"`\n\t\r";
    const size_t known = kEscapes.find(sql[at]);
    if (known == kEscapes.npos) return {Kind::kUnreadable, begin, sql.size()};
    token.value += kEscaped[known];
  }
  return token;
}

SparkToken ReadSparkToken(std::string_view sql, size_t begin) {
  using Kind = SparkToken::Kind;
  const char first = sql[begin];
  if (first == '`' || first == '\'' || first == '"') return ReadQuotedToken(sql, begin);
  SparkToken token{IsSparkDigit(first) ? Kind::kNumber : IsSparkWordPart(first) ? Kind::kWord : Kind::kSymbol, begin, begin + 1};
  if (token.kind == Kind::kSymbol) {
    for (const std::string_view symbol : {"<=>", "<=", ">=", "<>", "!=", "==", "||", "--", "/*", "<<", ">>"}) {
      if (token.end == begin + 1 && sql.substr(begin).starts_with(symbol)) token.end = begin + symbol.size();
    }
  } else {
    while (token.end < sql.size() && (IsSparkWordPart(sql[token.end]) || (token.kind == Kind::kNumber && sql[token.end] == '.')))
      ++token.end;
  }
  token.value = sql.substr(begin, token.end - begin);
  return token;
}

std::vector<SparkToken> SparkTokensOf(std::string_view sql) {
  std::vector<SparkToken> tokens;
  for (size_t at = 0; (at = sql.find_first_not_of(" \t\r\n", at)) != sql.npos; at = tokens.back().end)
    tokens.push_back(ReadSparkToken(sql, at));
  return tokens;
}

bool IsSymbolAt(const std::vector<SparkToken>& tokens, size_t index, std::string_view symbol) {
  return index < tokens.size() && tokens[index].kind == SparkToken::Kind::kSymbol && tokens[index].value == symbol;
}

// Double quotes enclose a string for Spark and a name for deltalake, which writes them only around the exact name of a column.
bool NamesColumn(const std::vector<SparkToken>& tokens, size_t index, const std::string& column) {
  using Kind = SparkToken::Kind;
  const SparkToken& token = tokens[index];
  if (token.kind == Kind::kDoubleQuoted) return token.value == column;
  if (IsSymbolAt(tokens, index + 1, "(") || IsSymbolAt(tokens, index - 1, ".")) return false;
  const bool types_literal = index + 1 < tokens.size() && tokens[index + 1].kind == Kind::kString;
  return (token.kind == Kind::kQuotedName || (token.kind == Kind::kWord && !types_literal)) &&
         text::EqualsIgnoreCase(token.value, column);
}

// Returns nothing for a token that cannot be translated.
std::optional<std::string> EngineTextOf(const std::vector<SparkToken>& tokens, size_t index) {
  using Kind = SparkToken::Kind;
  const std::string& value = tokens[index].value;
  const auto follows = [&](std::string_view words) {
    return index > 0 && tokens[index - 1].kind == Kind::kWord && IsAmong(words, tokens[index - 1].value);
  };
  switch (tokens[index].kind) {
    case Kind::kQuotedName: return text::QuoteSqlName(value);
    case Kind::kString:
    case Kind::kDoubleQuoted: return text::QuoteSqlString(value) + (follows(" like ilike ") ? " ESCAPE '\\'" : "");
    case Kind::kNumber:
      if (value.find_first_not_of("0123456789.eE") != value.npos) return std::nullopt;
      return value;
    case Kind::kWord:
      if (IsSymbolAt(tokens, index - 1, ".")) return text::QuoteSqlName(value);
      if (follows(" as "))
        return IsAmong(" string int integer bigint smallint double date boolean decimal ", value) ? std::optional(value)
                                                                                                  : std::nullopt;
      if (IsAmong(kSparkKeywords, value) || IsAmong(kSharedFunctions, value)) return value;
      if (IsAmong(" days hours minutes seconds months years ", value)) return value;
      return std::nullopt;
    case Kind::kSymbol:
      // The engine divides integers without a remainder.
      if (value == "/") return "* 1e0 /";
      if (value == "<=>") return "IS NOT DISTINCT FROM";
      return IsAmong(" ( ) , . + - * % = == < > <= >= <> != || ", value) ? std::optional(value) : std::nullopt;
    case Kind::kUnreadable: break;
  }
  return std::nullopt;
}

}  // namespace

Result<std::string> SparkToEngineSql(std::string_view expression, const std::vector<Field>& columns) {
  const std::vector<SparkToken> tokens = SparkTokensOf(expression);
  std::string sql;
  for (size_t i = 0, copied = 0; i < tokens.size(); copied = tokens[i++].end) {
    const SparkToken& token = tokens[i];
    const auto column = std::ranges::find_if(columns, [&](const Field& field) { return NamesColumn(tokens, i, field.name); });
    const std::optional<std::string> translated =
        column != columns.end() ? text::QuoteSqlName(column->name) : EngineTextOf(tokens, i);
    if (!translated) return Status(Code::kUnimplemented, std::string(expression.substr(token.begin, token.end - token.begin)));
    sql.append(expression.substr(copied, token.begin - copied)).append(*translated);
  }
  return sql;
}

std::optional<std::string> RenameInSparkSql(std::string_view expression, const std::string& column, const std::string& new_name) {
  const std::vector<SparkToken> tokens = SparkTokensOf(expression);
  std::optional<std::string> renamed;
  for (size_t i = tokens.size(); i-- > 0;) {
    if (!NamesColumn(tokens, i, column)) continue;
    if (!renamed) renamed = expression;
    renamed->replace(tokens[i].begin, tokens[i].end - tokens[i].begin, SparkName(new_name));
  }
  return renamed;
}

std::string SparkName(std::string_view name) {
  constexpr std::string_view kReserved =
      " all any array both by cast check column constraint create cross current_time current_user default div escape except "
      "exists "
      "fetch filter for full group having inner intersect into join leading left limit map natural offset on order outer regexp "
      "right rlike select session_user some struct table time to top trailing union unique user using values where window with ";
  const bool is_plain = !name.empty() && !IsSparkDigit(name.front()) && std::ranges::all_of(name, IsSparkWordPart) &&
                        text::ToLower(name) == name && !IsAmong(kSparkKeywords, name) && !IsAmong(kReserved, name);
  return is_plain ? std::string(name) : text::QuoteSqlName(name, text::SqlDialect::kHive);
}

}  // namespace tusk::sql::tables
