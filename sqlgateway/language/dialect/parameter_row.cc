#include "sqlgateway/language/dialect/parameter_row.h"

#include <algorithm>

#include "sqlgateway/language/dialect/scanner.h"

namespace tusk::sql::dialect {
namespace {

constexpr size_t kMaxRowParameters = 1600;

bool IsNameToken(const Token& token) { return token.kind == Token::Kind::kWord || token.kind == Token::Kind::kQuotedName; }

// Reads up to VALUES. Only the table's name and a list of columns may stand before it.
std::optional<Token> FindValuesKeyword(Scanner& scanner) {
  if (!scanner.Is(scanner.Next(), "insert") || !scanner.Is(scanner.Next(), "into")) return std::nullopt;
  bool expects_name = true;
  for (Token token = scanner.Next(); token.kind != Token::Kind::kEnd; token = scanner.Next()) {
    const std::string_view word = scanner.TextOf(token);
    if (!expects_name && scanner.Is(token, "values")) return token;
    if (expects_name ? !IsNameToken(token) : word != "." && word != "(" && word != "," && word != ")") return std::nullopt;
    expects_name = !expects_name && word != ")";
  }
  return std::nullopt;
}

}  // namespace

std::optional<ParameterRow> FindParameterRow(std::string_view text) {
  Scanner scanner(text);
  const std::optional<Token> keyword = FindValuesKeyword(scanner);
  if (!keyword) return std::nullopt;
  const Token open = scanner.Next();
  if (scanner.TextOf(open) != "(") return std::nullopt;
  ParameterRow row{.head = std::string(text.substr(0, keyword->begin))};
  size_t depth = 0, copied = open.end;
  bool in_type = false;
  Token token = scanner.Next();
  for (; depth > 0 || scanner.TextOf(token) != ")"; token = scanner.Next()) {
    const std::string_view word = scanner.TextOf(token);
    if (token.kind == Token::Kind::kParameter && !in_type) {
      const size_t number = word.size() <= 5 ? std::stoul(std::string(word.substr(1))) : 0;
      if (number == 0 || number > kMaxRowParameters) return std::nullopt;
      row.parameters = std::max(row.parameters, number);
      row.values += std::string(text.substr(copied, token.begin - copied)) + " tusk_p" + std::to_string(number) + " ";
      copied = token.end;
    } else if (scanner.Is(token, "and") || scanner.Is(token, "or") || scanner.Is(token, "in") || scanner.Is(token, "select")) {
      return std::nullopt;
    } else if (word.starts_with(':')) {
      in_type = true;
    } else if (word == ",") {
      in_type = depth > 0;
    } else if (in_type && word == (depth == 0 ? "(" : ")")) {
      depth = 1 - depth;
    } else if (depth > 0 ? token.kind != Token::Kind::kNumber
               : in_type ? !IsNameToken(token) && token.kind != Token::Kind::kNumber && word != "[" && word != "]" && word != "."
                         : token.kind != Token::Kind::kNumber && token.kind != Token::Kind::kText && !scanner.Is(token, "null") &&
                               !scanner.Is(token, "true") && !scanner.Is(token, "false")) {
      return std::nullopt;
    }
  }
  row.values += text.substr(copied, token.begin - copied);
  do token = scanner.Next();
  while (scanner.TextOf(token) == ";");
  if (token.kind != Token::Kind::kEnd || row.parameters == 0) return std::nullopt;
  return row;
}

std::string InsertOfArrays(const ParameterRow& row, const std::vector<std::string>& types) {
  std::string arrays, typed;
  for (size_t i = 0; i < row.parameters; ++i) {
    const std::string number = std::to_string(i + 1), column = "tusk_p" + number, comma = i == 0 ? "" : ", ";
    arrays += comma + "pg_catalog.unnest($" + number + ") AS " + column;
    typed += comma + (types[i].empty() ? column : "CAST(" + column + " AS " + types[i] + ") AS " + column);
  }
  return row.head + " SELECT " + row.values + " FROM (SELECT " + typed + " FROM (SELECT " + arrays + ") AS arrays) AS batch";
}

}  // namespace tusk::sql::dialect
