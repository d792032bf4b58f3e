#include "sqlgateway/language/metastore/partition_filter.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::metastore {
namespace {

constexpr size_t kMaxFilterBytes = 1 << 20;
constexpr int kMaxFilterDepth = 500;
constexpr std::string_view kFilterSpace = " \t\r\n", kEndOfWord = " \t\r\n(),=<>!'\"";

class FilterParser {
 public:
  explicit FilterParser(std::string_view text) : rest_(text) { Advance(); }

  Result<Filter> ParseWhole() {
    if (token_.empty()) return Filter();
    TUSK_ASSIGN(Filter filter, ParseList("or", 0));
    if (!token_.empty()) return Expected("AND or OR");
    return filter;
  }

 private:
  // As in Hive, a backslash keeps a quote from ending the text, and stays in it.
  size_t QuotedSize() const {
    size_t at = 1;
    while (at < rest_.size() && rest_[at] != rest_[0]) at += rest_[at] == '\\' ? size_t{2} : size_t{1};
    return at < rest_.size() ? at + 1 : 1;
  }
  void Advance() {
    rest_.remove_prefix(std::min(rest_.find_first_not_of(kFilterSpace), rest_.size()));
    const bool is_quoted = rest_.starts_with('"') || rest_.starts_with('\'');
    token_ = rest_.substr(
        0, is_quoted ? QuotedSize() : std::max({rest_.find_first_of(kEndOfWord), rest_.find_first_not_of("=<>!"), size_t{1}}));
    rest_.remove_prefix(token_.size());
  }
  bool Accept(std::string_view word) {
    if (!text::EqualsIgnoreCase(token_, word)) return false;
    Advance();
    return true;
  }
  Status Expected(const std::string& what) const {
    return Refuse(sqlstate::kSyntaxError, "cannot parse the filter: expected " + what +
                                              (token_.empty() ? " at its end" : " before " + std::string(token_)));
  }
  Status Expect(const std::string& word) { return Accept(word) ? OkStatus() : Expected(word); }
  bool SeesQuoted() const { return token_.size() >= 2 && (token_[0] == '"' || token_[0] == '\''); }
  bool SeesLiteral() const {
    return SeesQuoted() || (!token_.empty() && token_.find_first_not_of("0123456789-.") == std::string_view::npos);
  }

  Result<Filter> ParseLiteral(std::string key, std::string operation) {
    if (!Accept("date")) Accept("timestamp");
    if (!SeesLiteral()) return Expected("a value");
    Filter filter{std::move(operation),
                  {},
                  std::move(key),
                  std::string(SeesQuoted() ? token_.substr(1, token_.size() - 2) : token_),
                  SeesQuoted()};
    Advance();
    return filter;
  }
  Result<std::string> ParseKey() {
    if (token_.empty() || kEndOfWord.find(token_[0]) != std::string_view::npos) return Expected("a column");
    std::string key(token_);
    Advance();
    return key;
  }
  Result<std::string> ParseOperator() {
    if (Accept("!=")) return std::string("<>");
    for (const char* const known : {"=", "<>", "<", "<=", ">", ">="}) {
      if (Accept(known)) return std::string(known);
    }
    return Expected("a comparison");
  }
  Result<Filter> ParseReversed() {
    TUSK_ASSIGN(Filter filter, ParseLiteral("", ""));
    TUSK_ASSIGN(filter.operation, ParseOperator());
    TUSK_ASSIGN(filter.key, ParseKey());
    if (filter.operation != "=" && filter.operation != "<>") filter.operation[0] = filter.operation[0] == '<' ? '>' : '<';
    return filter;
  }
  Result<Filter> ParseBetween(const std::string& key, bool is_negated) {
    TUSK_ASSIGN(const Filter low, ParseLiteral(key, is_negated ? "<" : ">="));
    TUSK_TRY(Expect("AND"));
    TUSK_ASSIGN(const Filter high, ParseLiteral(key, is_negated ? ">" : "<="));
    return Filter{is_negated ? "or" : "and", {low, high}};
  }
  Result<Filter> ParseIn(const std::string& key, bool is_negated) {
    Filter list{is_negated ? "and" : "or"};
    TUSK_TRY(Expect("("));
    do {
      TUSK_ASSIGN(list.parts.emplace_back(), ParseLiteral(key, is_negated ? "<>" : "="));
    } while (Accept(","));
    TUSK_TRY(Expect(")"));
    return list;
  }
  Result<Filter> ParseComparison(const std::string& key) {
    if (key.size() > 255) return Expected("a shorter column name");
    const bool is_negated = Accept("not");
    if (Accept("between")) return ParseBetween(key, is_negated);
    if (Accept("in")) return ParseIn(key, is_negated);
    if (is_negated) return Expected("BETWEEN or IN");
    if (Accept("like")) return ParseLiteral(key, "like");
    TUSK_ASSIGN(std::string operation, ParseOperator());
    return ParseLiteral(key, std::move(operation));
  }
  Result<Filter> ParseOperand(int depth) {
    if (depth > kMaxFilterDepth) return Expected("fewer parentheses");
    if (SeesLiteral()) return ParseReversed();
    const bool is_enclosed = Accept("(");
    // Hive writes the column of IN in parentheses.
    if (!is_enclosed || text::Trim(rest_).starts_with(')')) {
      TUSK_ASSIGN(const std::string key, ParseKey());
      if (is_enclosed) Advance();
      return ParseComparison(key);
    }
    TUSK_ASSIGN(Filter inner, ParseList("or", depth + 1));
    TUSK_TRY(Expect(")"));
    return inner;
  }
  Result<Filter> ParseList(const std::string& operation, int depth) {
    Filter list{operation};
    do {
      TUSK_ASSIGN(list.parts.emplace_back(), operation == "or" ? ParseList("and", depth) : ParseOperand(depth));
    } while (Accept(operation));
    return std::move(list.parts.size() == 1 ? list.parts[0] : list);
  }

  std::string_view rest_, token_;
};

size_t NextCharacter(std::string_view text, size_t at) {
  ++at;
  while (at < text.size() && (text[at] & 0xC0) == 0x80) ++at;
  return at;
}

bool MatchesDots(std::string_view text, std::string_view pattern, bool has_plain_stars) {
  size_t at = 0, next = 0, after_star = std::string_view::npos, retry = 0;
  while (at < text.size() || next < pattern.size()) {
    const std::string_view rest = pattern.substr(next);
    if (rest.starts_with(".*") || (has_plain_stars && rest.starts_with('*'))) {
      next += rest.find('*') + 1;
      after_star = next;
      retry = at;
    } else if (at < text.size() && (rest.starts_with('.') || rest.starts_with(text[at]))) {
      at = rest.starts_with('.') ? NextCharacter(text, at) : at + 1;
      ++next;
    } else if (after_star != std::string_view::npos && retry < text.size()) {
      retry = NextCharacter(text, retry);
      at = retry;
      next = after_star;
    } else {
      return false;
    }
  }
  return true;
}

}  // namespace

Result<Filter> ParseFilter(std::string_view text) {
  if (text.size() > kMaxFilterBytes) return Refuse(sqlstate::kSyntaxError, "cannot parse the filter: it has more than 1 MiB");
  return FilterParser(text::Trim(text)).ParseWhole();
}

bool MatchesLike(std::string_view text, std::string_view pattern) { return MatchesDots(text, pattern, false); }

bool MatchesNamePattern(std::string_view name, std::string_view pattern) {
  return pattern.empty() || std::ranges::any_of(text::Split(pattern, '|'), [name](std::string_view one) {
           return MatchesDots(name, text::Trim(one), true);
         });
}

}  // namespace tusk::sql::metastore
