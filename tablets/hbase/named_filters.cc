#include "tablets/hbase/named_filters.h"

#include <strings.h>

#include <algorithm>
#include <charconv>
#include <optional>
#include <set>

#include "common/base/try.h"
#include "tablets/hbase/comparison.h"
#include "tablets/hbase/milliseconds.h"

namespace tusk::tablets::hbase {
namespace {

struct FilterComparison {
  bool Holds(std::string_view bytes) const {
    const Result<bool> holds = comparison.Holds(bytes);
    if (holds.ok()) return *holds;
    if (failure->ok()) *failure = holds.status();
    return false;
  }

  Comparison comparison;
  Status* failure;
};

// Hands out the arguments of a filter in their order, and keeps the first error.
class ArgumentReader {
 public:
  ArgumentReader(const std::vector<FilterArgument>& arguments, bool reversed, Status* failure)
      : arguments_(arguments), reversed_(reversed), failure_(failure) {}

  bool reversed() const { return reversed_; }
  bool has_more() const { return next_ < arguments_.size(); }
  Status Finish() const { return status_.ok() && has_more() ? InvalidArgument("it has too many arguments") : status_; }

  std::string Text() { return Take(true, "text in single quotes"); }
  int64_t Number() {
    const std::string word = Take(false, "a number");
    int64_t number = 0;
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
    if (error != std::errc() || end != word.data() + word.size() || number < 0) Refuse("a number, 0 or more");
    return number;
  }
  bool Boolean() {
    const std::string word = Take(false, "true or false");
    const auto is = [&](std::string_view name) {
      return word.size() == name.size() && ::strcasecmp(word.c_str(), name.data()) == 0;
    };
    if (!is("true") && !is("false")) Refuse("true or false");
    return is("true");
  }
  FilterComparison Compare() {
    if (has_more() && arguments_[next_].comparison) return {*arguments_[next_++].comparison, failure_};
    const std::string operation = Take(false, "an operator such as =");
    Result<Comparison> comparison = Comparison::Parse(operation, Text());
    if (status_.ok()) status_ = comparison.status();
    return {comparison.ok() ? std::move(*comparison) : Comparison(), failure_};
  }

 private:
  std::string Take(bool is_quoted, const char* expected) {
    const FilterArgument* const argument = has_more() ? &arguments_[next_] : nullptr;
    ++next_;
    if (argument != nullptr && argument->is_quoted == is_quoted) return argument->text;
    Refuse(expected);
    return "";
  }
  void Refuse(const char* expected) {
    if (status_.ok()) status_ = InvalidArgument("argument " + std::to_string(next_) + " must be " + expected);
  }

  const std::vector<FilterArgument>& arguments_;
  const bool reversed_;
  Status* const failure_;
  size_t next_ = 0;
  Status status_;
};

// Members are initialized in the order of their declarations, which in each filter is that of its arguments.
struct ColumnArgument {
  explicit ColumnArgument(ArgumentReader& in) : family(in.Text()), qualifier(in.Text()) {}
  bool Has(const Cell& cell) const { return cell.family == family && cell.qualifier == qualifier; }
  const std::string family, qualifier;
};

Verdict IncludeOr(bool includes, Skip skip) { return {includes, includes ? Skip::kNothing : skip}; }

struct PrefixFilter final : Filter {
  explicit PrefixFilter(ArgumentReader& in) : prefix(in.Text()), reversed(in.reversed()) {}
  void BeginRow() override { matches = false; }
  bool RejectsKey(std::string_view key) override {
    matches = key.starts_with(prefix);
    is_past = is_past || (!matches && key.size() >= prefix.size() && (key < prefix) == reversed);
    return !matches;
  }
  Verdict Judge(const Cell&) override { return IncludeOr(matches, Skip::kFamily); }
  bool RejectsRow() override { return !matches; }
  bool IsDone() const override { return is_past; }
  KeyRange Rows() const override { return KeyRange::Prefix(prefix); }

  const std::string prefix;
  const bool reversed;
  bool matches = false, is_past = false;
};

struct RowKeyFilter final : Filter {
  explicit RowKeyFilter(ArgumentReader& in) : comparison(in.Compare()) {}
  void BeginRow() override { is_rejected = false; }
  bool RejectsKey(std::string_view key) override { return is_rejected = !comparison.Holds(key); }
  Verdict Judge(const Cell&) override { return IncludeOr(!is_rejected, Skip::kFamily); }
  bool RejectsRow() override { return is_rejected; }

  const FilterComparison comparison;
  bool is_rejected = false;
};

struct InclusiveStopFilter final : Filter {
  explicit InclusiveStopFilter(ArgumentReader& in) : last(in.Text()), reversed(in.reversed()) {}
  bool RejectsKey(std::string_view key) override { return is_past = reversed ? key < last : key > last; }
  bool IsDone() const override { return is_past; }

  const std::string last;
  const bool reversed;
  bool is_past = false;
};

struct PageFilter final : Filter {
  explicit PageFilter(ArgumentReader& in) : rows_left(in.Number()) {}
  bool RejectsRow() override { return --rows_left < 0; }
  bool IsDone() const override { return rows_left <= 0; }
  bool NeedsWholeRow() const override { return true; }

  int64_t rows_left;
};

struct KeyOnlyFilter final : Filter {
  explicit KeyOnlyFilter(ArgumentReader& in) : gives_length(in.has_more() && in.Boolean()) {}
  void Transform(Cell* cell, MadeValues* made) override {
    if (gives_length) AppendBigEndian32(static_cast<uint32_t>(cell->value.size()), &made->emplace_back());
    cell->value = gives_length ? std::string_view(made->back()) : "";
  }

  const bool gives_length;
};

struct FirstKeyOnlyFilter final : Filter {
  explicit FirstKeyOnlyFilter(ArgumentReader&) {}
  void BeginRow() override { is_first = true; }
  Verdict Judge(const Cell&) override { return IncludeOr(std::exchange(is_first, false), Skip::kFamily); }
  bool RemembersCells() const override { return true; }

  bool is_first = true;
};

struct ColumnPaginationFilter final : Filter {
  explicit ColumnPaginationFilter(ArgumentReader& in) : limit(in.Number()), offset(in.Number()) {}
  void BeginRow() override { seen = 0; }
  Verdict Judge(const Cell&) override {
    return seen - offset >= limit ? Verdict{false, Skip::kFamily} : Verdict{seen++ >= offset, Skip::kColumn};
  }
  bool RemembersCells() const override { return true; }

  const int64_t limit, offset;
  int64_t seen = 0;
};

// The comparison does not hold for this qualifier.
CellStep StepToNextMatch(const Comparison& comparison, std::string_view qualifier) {
  const std::optional<std::string_view> next = comparison.NextCandidate(qualifier);
  return !next ? CellStep{Skip::kFamily} : *next > qualifier ? CellStep{Skip::kToQualifier, *next} : CellStep{Skip::kColumn};
}

template <std::string_view Cell::*kPart, Skip kSkip>
struct CellPartFilter final : Filter {
  explicit CellPartFilter(ArgumentReader& in) : comparison(in.Compare()) {}
  Verdict Judge(const Cell& cell) override {
    Verdict verdict = IncludeOr(comparison.Holds(cell.*kPart), kSkip);
    if (kPart == &Cell::qualifier && !verdict.includes) verdict.shortcut = StepToNextMatch(comparison.comparison, cell.qualifier);
    return verdict;
  }

  const FilterComparison comparison;
};

template <bool kIsMultiple>
struct ColumnPrefixFilter final : Filter {
  explicit ColumnPrefixFilter(ArgumentReader& in) {
    std::set<std::string> given;
    if (!kIsMultiple) given.insert(in.Text());
    while (kIsMultiple && in.has_more()) given.insert(in.Text());
    for (const std::string& prefix : given) {
      if (prefixes.empty() || !prefix.starts_with(*prefixes.rbegin())) prefixes.insert(prefix);
    }
  }
  Verdict Judge(const Cell& cell) override {
    const auto after = prefixes.upper_bound(cell.qualifier);
    if (prefixes.empty() || (after != prefixes.begin() && cell.qualifier.starts_with(*std::prev(after)))) return {true};
    return after == prefixes.end() ? Verdict{false, Skip::kFamily} : Verdict{false, Skip::kToQualifier, *after};
  }
  bool GivesHints() const override { return true; }

  // None begins with another.
  std::set<std::string, std::less<>> prefixes;
};

struct ColumnRangeFilter final : Filter {
  explicit ColumnRangeFilter(ArgumentReader& in)
      : first(in.Text()), has_first(in.Boolean()), last(in.Text()), has_last(in.Boolean()) {}
  Verdict Judge(const Cell& cell) override {
    if (cell.qualifier < first) return {false, Skip::kToQualifier, first};
    if (!first.empty() && !has_first && cell.qualifier == first) return {false, Skip::kColumn};
    return IncludeOr(last.empty() || cell.qualifier < last || (has_last && cell.qualifier == last), Skip::kFamily);
  }
  bool GivesHints() const override { return true; }

  const std::string first;
  const bool has_first;
  const std::string last;
  const bool has_last;
};

struct TimestampsFilter final : Filter {
  explicit TimestampsFilter(ArgumentReader& in) {
    while (in.has_more()) timestamps_ms.insert(in.Number());
  }
  Verdict Judge(const Cell& cell) override {
    const auto after = timestamps_ms.upper_bound(ToMillis(cell.timestamp));
    return after == timestamps_ms.begin() ? Verdict{false, Skip::kColumn}
                                          : Verdict{*std::prev(after) == ToMillis(cell.timestamp)};
  }

  std::set<int64_t> timestamps_ms;
};

struct ColumnValueFilter final : Filter {
  explicit ColumnValueFilter(ArgumentReader& in) : column(in), comparison(in.Compare()) {}
  void BeginRow() override { is_found = false; }
  Verdict Judge(const Cell& cell) override {
    if (!column.Has(cell)) {
      const bool is_before = cell.family == column.family && cell.qualifier < column.qualifier;
      return {false,
              is_found ? Skip::kFamily : Skip::kColumn,
              {},
              {is_before ? Skip::kToQualifier : Skip::kFamily, column.qualifier}};
    }
    is_found = true;
    return {comparison.Holds(cell.value)};
  }
  bool RemembersCells() const override { return true; }

  const ColumnArgument column;
  const FilterComparison comparison;
  bool is_found = false;
};

template <bool kExcludesColumn>
struct SingleColumnValueFilter final : Filter {
  explicit SingleColumnValueFilter(ArgumentReader& in) : column(in), comparison(in.Compare()) {
    if (!in.has_more()) return;
    rejects_if_missing = in.Boolean();
    tests_newest_only = in.Boolean();
  }
  void BeginRow() override { is_found = matches = false; }
  Verdict Judge(const Cell& cell) override {
    if (!matches && !(tests_newest_only && is_found) && column.Has(cell)) {
      is_found = true;
      matches = comparison.Holds(cell.value);
    }
    return IncludeOr(matches || !is_found || !tests_newest_only, Skip::kFamily);
  }
  void RemoveCells(std::vector<Cell>* cells) override {
    if (kExcludesColumn) std::erase_if(*cells, [&](const Cell& cell) { return column.Has(cell); });
  }
  bool RejectsRow() override { return is_found ? !matches : rejects_if_missing; }
  bool NeedsWholeRow() const override { return true; }
  bool RemembersCells() const override { return true; }

  const ColumnArgument column;
  const FilterComparison comparison;
  bool rejects_if_missing = false, tests_newest_only = true, is_found = false, matches = false;
};

struct DependentColumnFilter final : Filter {
  explicit DependentColumnFilter(ArgumentReader& in) : column(in), drops_column(in.has_more() && in.Boolean()) {
    if (in.has_more()) comparison = in.Compare();
  }
  void BeginRow() override { timestamps_ms.clear(); }
  Verdict Judge(const Cell& cell) override {
    if (!column.Has(cell)) return {true};
    if (comparison && !comparison->Holds(cell.value)) return {false};
    timestamps_ms.insert(ToMillis(cell.timestamp));
    return {!drops_column};
  }
  void RemoveCells(std::vector<Cell>* cells) override {
    std::erase_if(*cells, [&](const Cell& cell) { return !timestamps_ms.contains(ToMillis(cell.timestamp)); });
  }
  bool NeedsWholeRow() const override { return true; }
  bool RemembersCells() const override { return true; }

  const ColumnArgument column;
  const bool drops_column;
  std::optional<FilterComparison> comparison;
  std::set<int64_t> timestamps_ms;
};

template <class Kind>
std::unique_ptr<Filter> MakeFilter(ArgumentReader& in) {
  return std::make_unique<Kind>(in);
}

constexpr std::pair<std::string_view, std::unique_ptr<Filter> (*)(ArgumentReader&)> kNamedFilters[] = {
    {"ColumnPaginationFilter", MakeFilter<ColumnPaginationFilter>},
    {"ColumnPrefixFilter", MakeFilter<ColumnPrefixFilter<false>>},
    {"ColumnRangeFilter", MakeFilter<ColumnRangeFilter>},
    {"ColumnValueFilter", MakeFilter<ColumnValueFilter>},
    {"DependentColumnFilter", MakeFilter<DependentColumnFilter>},
    {"FamilyFilter", MakeFilter<CellPartFilter<&Cell::family, Skip::kFamily>>},
    {"FirstKeyOnlyFilter", MakeFilter<FirstKeyOnlyFilter>},
    {"InclusiveStopFilter", MakeFilter<InclusiveStopFilter>},
    {"KeyOnlyFilter", MakeFilter<KeyOnlyFilter>},
    {"MultipleColumnPrefixFilter", MakeFilter<ColumnPrefixFilter<true>>},
    {"PageFilter", MakeFilter<PageFilter>},
    {"PrefixFilter", MakeFilter<PrefixFilter>},
    {"QualifierFilter", MakeFilter<CellPartFilter<&Cell::qualifier, Skip::kNothing>>},
    {"RowFilter", MakeFilter<RowKeyFilter>},
    {"SingleColumnValueExcludeFilter", MakeFilter<SingleColumnValueFilter<true>>},
    {"SingleColumnValueFilter", MakeFilter<SingleColumnValueFilter<false>>},
    {"TimestampsFilter", MakeFilter<TimestampsFilter>},
    {"ValueFilter", MakeFilter<CellPartFilter<&Cell::value, Skip::kNothing>>},
};

}  // namespace

Result<std::unique_ptr<Filter>> MakeNamedFilter(std::string_view name, const std::vector<FilterArgument>& arguments,
                                                bool reversed, Status* failure) {
  for (const auto& [known, make] : kNamedFilters) {
    if (name != known) continue;
    ArgumentReader in(arguments, reversed, failure);
    std::unique_ptr<Filter> filter = make(in);
    TUSK_TRY(in.Finish().WithContext(std::string(name)));
    return filter;
  }
  // HBase documents this one as unsuitable for scans, which it ends at the first row with more columns.
  const bool has_substitute = name == "ColumnCountGetFilter";
  return InvalidArgument(
      "the filter " + QuoteKey(name) + " is not supported; " +
      (has_substitute ? "use ColumnPaginationFilter(COUNT, 0)" : "docs/tablets/hbase.md lists those that are"));
}

}  // namespace tusk::tablets::hbase
