#include "tablets/hbase/filter_parser.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/hbase/named_filters.h"
#include "tablets/model/limits.h"

namespace tusk::tablets::hbase {
namespace {

class FilterParser {
 public:
  FilterParser(std::string_view text, bool reversed) : rest_(text), reversed_(reversed) {}

  Result<ParsedFilter> Parse() {
    TUSK_ASSIGN(std::unique_ptr<Filter> filter, ParseOr(0));
    SkipSpace();
    if (!rest_.empty()) return Expected("AND or OR");
    filter->failure = failure_;
    // WHILE can end a scan at a row that another filter rejects.
    KeyRange rows = has_while_ ? KeyRange{} : filter->Rows();
    return ParsedFilter{std::move(filter), std::move(rows)};
  }

 private:
  Result<std::unique_ptr<Filter>> ParseOr(int depth) {
    Filters filters;
    do {
      TUSK_ASSIGN(filters.emplace_back(), ParseAnd(depth));
    } while (TakeKeyword("OR"));
    return filters.size() == 1 ? std::move(filters[0]) : AnyOf(std::move(filters));
  }

  Result<std::unique_ptr<Filter>> ParseAnd(int depth) {
    Filters filters;
    do {
      TUSK_ASSIGN(filters.emplace_back(), ParseOperand(depth));
    } while (TakeKeyword("AND"));
    return filters.size() == 1 ? std::move(filters[0]) : AllOf(std::move(filters));
  }

  Result<std::unique_ptr<Filter>> ParseOperand(int depth) {
    if (depth > kMaxFilterDepth) return InvalidArgument("filters may be nested at most 20 levels deep");
    if (Take('(')) {
      TUSK_ASSIGN(std::unique_ptr<Filter> inner, ParseOr(depth + 1));
      if (!Take(')')) return Expected("AND, OR or )");
      return inner;
    }
    const std::string_view name = TakeWord();
    if (name.empty()) return Expected("the name of a filter");
    if (name == "SKIP" || name == "WHILE") {
      has_while_ = has_while_ || name == "WHILE";
      TUSK_ASSIGN(std::unique_ptr<Filter> inner, ParseOperand(depth + 1));
      return name == "SKIP" ? SkipRowUnless(std::move(inner)) : ScanWhile(std::move(inner));
    }
    if (!Take('(')) return Expected("(");
    std::vector<FilterArgument> arguments;
    while (!Take(')')) {
      TUSK_ASSIGN(arguments.emplace_back(), ParseArgument());
      // HBase takes a space for a comma.
      Take(',');
    }
    return MakeNamedFilter(name, arguments, reversed_, failure_.get());
  }

  Result<FilterArgument> ParseArgument() {
    if (!Take('\'')) {
      const std::string_view word = TakeWord();
      if (word.empty()) return Expected("an argument or )");
      return FilterArgument{std::string(word), false};
    }
    FilterArgument argument{"", true};
    for (;;) {
      const size_t quote = rest_.find('\'');
      if (quote == std::string_view::npos) return Expected("text with a closing quote");
      const bool is_doubled = rest_.substr(quote).starts_with("''");
      argument.text += rest_.substr(0, quote + (is_doubled ? 1 : 0));
      rest_.remove_prefix(quote + (is_doubled ? 2 : 1));
      if (!is_doubled) return argument;
    }
  }

  void SkipSpace() { rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\r\n"), rest_.size())); }

  bool Take(char symbol) {
    SkipSpace();
    const bool is_next = rest_.starts_with(symbol);
    if (is_next) rest_.remove_prefix(1);
    return is_next;
  }

  std::string_view TakeWord() {
    SkipSpace();
    const std::string_view word = rest_.substr(0, rest_.find_first_of(" \t\r\n(),'"));
    rest_.remove_prefix(word.size());
    return word;
  }

  bool TakeKeyword(std::string_view keyword) {
    const std::string_view before = rest_;
    if (TakeWord() == keyword) return true;
    rest_ = before;
    return false;
  }

  Status Expected(const char* what) const {
    return InvalidArgument(std::string("expected ") + what + ", but found " + (rest_.empty() ? "the end" : QuoteKey(rest_)));
  }

  std::string_view rest_;
  const bool reversed_;
  std::shared_ptr<Status> failure_ = std::make_shared<Status>();
  bool has_while_ = false;
};

}  // namespace

Result<ParsedFilter> ParseFilter(std::string_view text, bool reversed) {
  if (text.size() > kMaxFilterBytes) {
    return InvalidArgument("the filter has " + std::to_string(text.size()) + " bytes, and the limit is 20480; use a shorter one");
  }
  Result<ParsedFilter> parsed = FilterParser(text, reversed).Parse();
  TUSK_TRY(parsed.status().WithContext("invalid filter"));
  return parsed;
}

}  // namespace tusk::tablets::hbase
