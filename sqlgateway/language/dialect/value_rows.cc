#include "sqlgateway/language/dialect/value_rows.h"

#include "sqlgateway/language/dialect/scanner.h"

namespace tusk::sql::dialect {
namespace {

// E'...' and its like are PostgreSQL's own, and so are texts that go on in the next line.
bool IsPlainText(std::string_view word) {
  if (word.front() != '\'') return false;
  size_t end = word.find('\'', 1);
  while (end != std::string_view::npos && word.substr(end + 1).starts_with('\'')) end = word.find('\'', end + 2);
  return end == word.size() - 1;
}

// (1, -2.5, 'a', NULL), with as many values as the first row has; 0: something else.
size_t CountValues(Scanner* scanner, Token* token) {
  size_t values = 0;
  if (scanner->TextOf(*token) != "(") return 0;
  do {
    *token = scanner->Next();
    if (scanner->TextOf(*token) == "-") {
      *token = scanner->Next();
      if (token->kind != Token::Kind::kNumber) return 0;
    }
    const bool text_value = token->kind == Token::Kind::kText && IsPlainText(scanner->TextOf(*token));
    if (!text_value && token->kind != Token::Kind::kNumber && !scanner->Is(*token, "null") && !scanner->Is(*token, "true") &&
        !scanner->Is(*token, "false"))
      return 0;
    ++values;
    *token = scanner->Next();
  } while (scanner->TextOf(*token) == ",");
  return scanner->TextOf(*token) == ")" ? values : 0;
}

}  // namespace

std::optional<ValueRows> FindValueRows(std::string_view text) {
  constexpr size_t kWorthIt = 4096;
  if (text.size() < kWorthIt) return std::nullopt;
  Scanner scanner(text);
  Token token = scanner.Next();
  if (!scanner.Is(token, "insert")) return std::nullopt;
  constexpr int kMaxHead = 10'000;  // words up to VALUES: a name and at most 1,600 columns
  for (int i = 0; !scanner.Is(token, "values"); ++i) {
    token = scanner.Next();
    if (token.kind == Token::Kind::kEnd || i == kMaxHead || scanner.Is(token, "select") || scanner.Is(token, "with") ||
        scanner.TextOf(token) == ";")
      return std::nullopt;
  }
  token = scanner.Next();
  ValueRows rows{.begin = token.begin};
  const size_t values = CountValues(&scanner, &token);
  rows.first_end = rows.end = token.end;
  if (values == 0) return std::nullopt;
  for (token = scanner.Next(); scanner.TextOf(token) == ","; token = scanner.Next()) {
    token = scanner.Next();
    if (CountValues(&scanner, &token) != values) return std::nullopt;
    rows.end = token.end;
  }
  while (scanner.TextOf(token) == ";") token = scanner.Next();
  return token.kind == Token::Kind::kEnd ? std::optional(rows) : std::nullopt;
}

}  // namespace tusk::sql::dialect
