#include "sqlgateway/server/worker/statement_texts.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <span>
#include <variant>

#include "common/text/ascii.h"
#include "common/text/encoding.h"
#include "mapreduce/protocol/query_arguments.h"
#include "mapreduce/protocol/sha256.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/hive/lexer.h"
#include "sqlgateway/values/protocol/hidden_passwords.h"

namespace tusk::sql::worker {
namespace {

constexpr size_t kMaxJobStatementBytes = 16 << 10, kMaxLoggedStatementBytes = 8 << 10;
constexpr size_t kMaxTablesInJobName = 3, kFingerprintDigits = 6;

struct TextToken {
  size_t begin = 0, end = 0;
  bool is_string = false, is_number = false;
};
using NextTextToken = std::function<std::optional<TextToken>()>;

// The languages disagree on where a string ends, and on what double quotes mean.
NextTextToken TokensOfText(std::string_view text, Language language) {
  if (language == Language::kHive) {
    return [lexer = hive::Lexer(text)]() mutable -> std::optional<TextToken> {
      using Kind = hive::Token::Kind;
      const hive::Token token = lexer.Next();
      if (token.kind == Kind::kEnd || token.kind == Kind::kInvalid) return std::nullopt;
      return TextToken{token.begin, token.end, token.kind == Kind::kString, token.kind == Kind::kNumber};
    };
  }
  return [scanner = dialect::Scanner(text)]() mutable -> std::optional<TextToken> {
    using Kind = dialect::Token::Kind;
    const dialect::Token token = scanner.Next();
    if (token.kind == Kind::kEnd) return std::nullopt;
    return TextToken{token.begin, token.end, token.kind == Kind::kText, token.kind == Kind::kNumber};
  };
}

// Returns a space, or one line break and the indentation after it.
std::string SpaceInPlaceOf(std::string_view gap) {
  const size_t line = gap.rfind('\n');
  if (line == gap.npos) return gap.empty() ? "" : " ";
  return std::string(gap.substr(line, gap.find_first_not_of(" \t", line + 1) - line));
}

// Finds the tokens of the rows after the first one in VALUES (...), (...).
class LaterRows {
 public:
  bool Includes(std::string_view token) {
    if (rows_ && depth_ == 0 && token != (is_after_row_ ? "," : "(")) rows_.reset();
    is_after_row_ = false;
    if (!rows_) {
      if (text::EqualsIgnoreCase(token, "values")) rows_ = 0;
      return false;
    }
    const bool is_later = *rows_ > 0;
    if (token == "(") ++depth_;
    if (token == ")") --depth_;
    is_after_row_ = token == ")" && depth_ == 0;
    if (is_after_row_) ++*rows_;
    return is_later;
  }

 private:
  // The number of complete rows, if the tokens are in such a list.
  std::optional<size_t> rows_;
  size_t depth_ = 0;
  bool is_after_row_ = false;
};

std::string CutStatement(std::string_view text, size_t max_bytes) {
  if (text.size() <= max_bytes) return text::RepairUtf8(text);
  return text::RepairUtf8(text.substr(0, max_bytes)) + "...";
}

}  // namespace

// A cut could separate a password from what marks it as one, so it comes last.
std::string StatementForJob(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
  return CutStatement(HidePasswords(text), kMaxJobStatementBytes);
}

std::string StatementForLog(std::string_view text, Language language) {
  const NextTextToken next = TokensOfText(text, language);
  std::string logged;
  LaterRows later_rows;
  size_t end = 0;
  // The numbers in GROUP BY 1, 2 are positions of columns.
  bool lists_positions = false, is_skipping = false;
  for (auto token = next(); token && logged.size() <= kMaxLoggedStatementBytes; token = next()) {
    const std::string_view word = text.substr(token->begin, token->end - token->begin),
                           gap = text.substr(end, token->begin - end);
    end = token->end;
    const bool is_later_row = later_rows.Includes(word);
    if (is_later_row && !is_skipping) logged += ", ...";
    is_skipping = is_later_row;
    if (is_skipping) continue;
    if (!logged.empty()) logged += SpaceInPlaceOf(gap);
    logged += token->is_string || (token->is_number && !lists_positions) ? "?" : word;
    lists_positions = text::EqualsIgnoreCase(word, "by") || (lists_positions && (token->is_number || word == ","));
  }
  return CutStatement(HidePasswords(logged), kMaxLoggedStatementBytes);
}

std::string CommandOf(const dialect::Statement& statement) {
  if (const auto* create = std::get_if<dialect::CreateTable>(&statement.body))
    return (create->view_text.empty() ? "CREATE TABLE " : "CREATE MATERIALIZED VIEW ") + create->name.name;
  const auto with_table = [&statement](const auto& body) {
    if constexpr (requires { body.table.name; }) {
      return body.table.name.empty() ? statement.tag : statement.tag + " " + body.table.name;
    } else {
      return statement.tag;
    }
  };
  return std::visit(with_table, statement.body);
}

std::string QueryJobName(const std::string& command, const std::vector<std::string>& tables, std::string_view logged) {
  std::string name = std::string(mr::kQueryJobPrefix) + command;
  for (size_t i = 0; i < std::min(tables.size(), kMaxTablesInJobName); ++i) name += (i == 0 ? " from " : ", ") + tables[i];
  if (tables.size() > kMaxTablesInJobName) name += " and " + std::to_string(tables.size() - kMaxTablesInJobName) + " more";
  mr::Sha256 fingerprint;
  fingerprint.Add(std::as_bytes(std::span(logged)));
  return name + " #" + fingerprint.HexDigest().substr(0, kFingerprintDigits);
}

}  // namespace tusk::sql::worker
