#include "sqlgateway/language/dialect/duck_queries.h"

#include <algorithm>
#include <array>
#include <memory>
#include <variant>

#include "sqlgateway/language/dialect/scanner.h"

namespace tusk::sql::dialect {
namespace {

constexpr auto kQueryWords =
    std::to_array<std::string_view>({"select", "with", "from", "pivot", "unpivot", "summarize", "describe"});

bool BeginsQuery(const Scanner& scanner, const Token& token) {
  return std::any_of(kQueryWords.begin(), kQueryWords.end(), [&](std::string_view word) { return scanner.Is(token, word); });
}

}  // namespace

std::optional<EmbeddedQuery> FindEmbeddedQuery(std::string_view text) {
  Scanner scanner(text);
  const Token verb = scanner.Next();
  const bool create = scanner.Is(verb, "create"), copy = scanner.Is(verb, "copy");
  if (!create && !copy && !scanner.Is(verb, "insert") && !scanner.Is(verb, "explain") && !scanner.Is(verb, "declare"))
    return std::nullopt;
  // CREATE ... WITH (format = ...) AS SELECT: only behind AS a query can begin.
  bool behind_as = !create;
  size_t depth = 0;
  for (Token token = scanner.Next(); token.kind != Token::Kind::kEnd; token = scanner.Next()) {
    const std::string_view word = scanner.TextOf(token);
    if (behind_as && depth == (copy ? 1 : 0) && BeginsQuery(scanner, token)) {
      if (!copy) return EmbeddedQuery{token.begin, text.size()};
      for (Token last = scanner.Next(); last.kind != Token::Kind::kEnd; last = scanner.Next()) {
        depth += scanner.TextOf(last) == "(" ? 1 : scanner.TextOf(last) == ")" ? -1 : 0;
        if (depth == 0) return EmbeddedQuery{token.begin, last.begin};
      }
      return std::nullopt;
    }
    if (word == "(") ++depth;
    if (word == ")" && depth > 0) --depth;
    behind_as |= depth == 0 && scanner.Is(token, "as");
  }
  return std::nullopt;
}

void ReplaceQuery(const std::string& query, Statement* statement) {
  statement->parameters = std::max(statement->parameters, HighestParameter(query));
  statement->has_engine_query = true;
  Body& body = statement->body;
  if (auto* table = std::get_if<CreateTable>(&body)) table->source = Query{query};
  if (auto* table = std::get_if<CreateTable>(&body); table != nullptr && !table->view_text.empty()) table->view_text = query;
  if (auto* view = std::get_if<CreateView>(&body)) view->text = query;
  if (auto* insert = std::get_if<Insert>(&body)) insert->sql = query;
  if (auto* copy = std::get_if<Copy>(&body)) copy->query = query;
  if (auto* cursor = std::get_if<DeclareCursor>(&body)) cursor->query = Query{query};
  if (const auto* explain = std::get_if<std::shared_ptr<const Explain>>(&body)) {
    auto changed = std::make_shared<Explain>(**explain);
    changed->statement.body = Query{query};
    body = std::shared_ptr<const Explain>(std::move(changed));
  }
}

int HighestParameter(std::string_view text) {
  constexpr size_t kMaxDigits = 5;
  Scanner scanner(text);
  int highest = 0;
  for (Token token = scanner.Next(); token.kind != Token::Kind::kEnd; token = scanner.Next()) {
    const std::string_view word = scanner.TextOf(token);
    if (token.kind == Token::Kind::kParameter && word.size() <= 1 + kMaxDigits)
      highest = std::max(highest, std::stoi(std::string(word.substr(1))));
  }
  return highest;
}

}  // namespace tusk::sql::dialect
