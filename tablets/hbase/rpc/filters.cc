#include "tablets/hbase/rpc/filters.h"

#include <algorithm>

#include "common/base/random.h"
#include "common/base/try.h"
#include "tablets/hbase/named_filters.h"
#include "tablets/hbase/rpc/comparators.h"
#include "tablets/hbase/rpc/exceptions.h"
#include "tablets/model/limits.h"

namespace tusk::tablets::hbase {
namespace {

using FilterArguments = std::vector<FilterArgument>;
using KeyTest = std::function<bool(std::string_view)>;

constexpr size_t kMaxEncodedFilterBytes = 1 << 20;

FilterArgument TextArgument(const std::string& text) { return {text, true}; }
FilterArgument NumberArgument(int64_t number) { return {std::to_string(number)}; }
FilterArgument FlagArgument(bool flag) { return {flag ? "true" : "false"}; }

Result<FilterArgument> ComparisonArgument(uint32_t operation, const pb::Pair& comparator) {
  TUSK_ASSIGN(Comparison comparison, ToComparison(operation, comparator));
  return FilterArgument{"", false, std::move(comparison)};
}

Result<FilterArguments> ArgumentsOfValueTest(std::string_view bytes, bool decides_row) {
  TUSK_ASSIGN(const auto test, Decode<pb::ColumnValueFilter>(bytes));
  TUSK_ASSIGN(const FilterArgument comparison, ComparisonArgument(test.operation(), test.comparator()));
  FilterArguments arguments{TextArgument(test.family()), TextArgument(test.qualifier()), comparison};
  if (decides_row)
    arguments.insert(arguments.end(), {FlagArgument(test.filter_if_missing()), FlagArgument(test.latest_version_only())});
  return arguments;
}

// The filters of a key's or a cell's part have only the first field of a DependentColumnFilter.
Result<FilterArguments> ArgumentsOfComparison(std::string_view bytes, bool has_column) {
  TUSK_ASSIGN(const auto test, Decode<pb::DependentColumnFilter>(bytes));
  FilterArguments arguments;
  if (has_column) arguments = {TextArgument(test.family()), TextArgument(test.qualifier()), FlagArgument(test.drops_column())};
  if (!test.comparison().has_comparator()) return arguments;
  TUSK_ASSIGN(arguments.emplace_back(), ComparisonArgument(test.comparison().operation(), test.comparison().comparator()));
  return arguments;
}

// Returns the arguments that the filter has in HBase's filter language.
Result<FilterArguments> ArgumentsOfFilter(std::string_view name, std::string_view bytes) {
  FilterArguments arguments;
  if (name == "FirstKeyOnlyFilter") return arguments;
  if (name == "RowFilter" || name == "FamilyFilter" || name == "QualifierFilter" || name == "ValueFilter" ||
      name == "DependentColumnFilter")
    return ArgumentsOfComparison(bytes, name == "DependentColumnFilter");
  if (name == "ColumnValueFilter" || name == "SingleColumnValueFilter")
    return ArgumentsOfValueTest(bytes, name != "ColumnValueFilter");
  if (name == "SingleColumnValueExcludeFilter") {
    TUSK_ASSIGN(const auto inner, Decode<pb::Text>(bytes));
    return ArgumentsOfValueTest(inner.text(), true);
  }
  if (name == "PrefixFilter" || name == "ColumnPrefixFilter" || name == "MultipleColumnPrefixFilter" ||
      name == "InclusiveStopFilter") {
    TUSK_ASSIGN(const auto texts, Decode<pb::Texts>(bytes));
    for (const std::string& text : texts.texts()) arguments.push_back(TextArgument(text));
    return arguments;
  }
  if (name == "TimestampsFilter" || name == "PageFilter" || name == "KeyOnlyFilter") {
    TUSK_ASSIGN(const auto numbers, Decode<pb::TimestampsFilter>(bytes));
    for (const int64_t number : numbers.timestamps())
      arguments.push_back(name == "KeyOnlyFilter" ? FlagArgument(number != 0) : NumberArgument(number));
    return arguments;
  }
  if (name != "ColumnRangeFilter") return NotSupported("the filter " + QuoteKey(name));
  TUSK_ASSIGN(const auto range, Decode<pb::Bounds>(bytes));
  // In the language an empty end is no bound, and here it is the empty qualifier.
  if ((range.has_first() && range.first().empty() && !range.includes_first()) || (range.has_last() && range.last().empty()))
    return NotSupported("a ColumnRangeFilter that ends at the empty qualifier or begins after it");
  return FilterArguments{TextArgument(range.first()), FlagArgument(range.includes_first()), TextArgument(range.last()),
                         FlagArgument(range.includes_last())};
}

Result<std::vector<KeyRange>> RangesOfFilter(std::string_view bytes) {
  TUSK_ASSIGN(const auto list, Decode<pb::Texts>(bytes));
  bt::RowSet rows;
  for (const std::string& encoded : list.texts()) {
    TUSK_ASSIGN(const auto bounds, Decode<pb::Bounds>(encoded));
    bt::RowRange& range = *rows.add_row_ranges();
    bounds.includes_first() ? range.set_start_key_closed(bounds.first()) : range.set_start_key_open(bounds.first());
    if (!bounds.last().empty())
      bounds.includes_last() ? range.set_end_key_closed(bounds.last()) : range.set_end_key_open(bounds.last());
  }
  if (list.texts().empty()) return std::vector<KeyRange>();
  return ToKeyRanges(rows);
}

// Clients on most processors send 255 for a fixed byte, and 2 or, before HBase 2.4, 0 for any byte. The others send 0 and 1.
Result<KeyTest> FuzzyTestOf(std::string_view bytes) {
  TUSK_ASSIGN(const auto list, Decode<pb::Texts>(bytes));
  std::vector<pb::Pair> patterns;
  for (const std::string& encoded : list.texts()) {
    TUSK_ASSIGN(pb::Pair pattern, Decode<pb::Pair>(encoded));
    std::string& mask = *pattern.mutable_value();
    if (mask.size() != pattern.name().size()) return InvalidArgument("a key of a FuzzyRowFilter and its mask differ in length");
    const bool is_converted = mask.find_first_of("\xff\x02") != mask.npos;
    for (char& byte : mask) byte = byte == (is_converted ? '\xff' : '\0') ? '\xff' : '\0';
    patterns.push_back(std::move(pattern));
  }
  return KeyTest([patterns](std::string_view key) {
    return std::ranges::any_of(patterns, [key](const pb::Pair& pattern) {
      for (size_t i = 0; i < std::min(key.size(), pattern.name().size()); ++i) {
        if (((key[i] ^ pattern.name()[i]) & pattern.value()[i]) != 0) return false;
      }
      return true;
    });
  });
}

struct ColumnCountGetFilter final : Filter {
  explicit ColumnCountGetFilter(int64_t columns) : limit(columns) {}
  void BeginRow() override { seen = 0; }
  Verdict Judge(const Cell&) override {
    return ++seen <= limit ? Verdict{true, Skip::kColumn} : Verdict{false, Skip::kColumn, {}, {Skip::kFamily}};
  }
  bool RemembersCells() const override { return true; }

  const int64_t limit;
  int64_t seen = 0;
};

// A ColumnPaginationFilter whose page begins at a qualifier.
struct ColumnsFromFilter final : Filter {
  explicit ColumnsFromFilter(const pb::ColumnPaginationFilter& page) : first(page.column_offset()), limit(page.limit()) {}
  void BeginRow() override { taken = 0; }
  Verdict Judge(const Cell& cell) override {
    if (taken >= limit) return {false, Skip::kFamily};
    if (taken == 0 && cell.qualifier < first) return {false, Skip::kToQualifier, first};
    ++taken;
    return {true, Skip::kColumn};
  }
  bool RemembersCells() const override { return true; }

  const std::string first;
  const int64_t limit;
  int64_t taken = 0;
};

class FilterDecoder {
 public:
  explicit FilterDecoder(bool reversed) : reversed_(reversed) {}

  Result<DecodedFilter> Run(const pb::Pair& object) {
    DecodedFilter decoded;
    TUSK_ASSIGN(decoded.filter, Make(object, 0, true));
    decoded.filter->failure = failure_;
    // WHILE can end a scan at a row that another filter rejects.
    if (has_while_) return decoded;
    for (KeyRange& range : required_rows_) range = range.Intersect(decoded.filter->Rows());
    decoded.rows = std::move(required_rows_);
    return decoded;
  }

 private:
  using Made = Result<std::unique_ptr<Filter>>;

  Made OfKeys(KeyTest test) {
    const Comparison passes("=", [test = std::move(test)](std::string_view key) { return test(key) ? 0 : 1; });
    return MakeNamedFilter("RowFilter", {{"", false, passes}}, reversed_, failure_.get());
  }

  Made OfList(std::string_view bytes, int depth, bool is_required) {
    constexpr uint32_t kMustPassAll = 1;
    TUSK_ASSIGN(const auto list, Decode<pb::FilterList>(bytes));
    const bool needs_all = list.operation() == kMustPassAll || list.filters().empty();
    Filters parts;
    for (const pb::Pair& part : list.filters()) {
      TUSK_ASSIGN(parts.emplace_back(), Make(part, depth + 1, is_required && needs_all));
    }
    return needs_all ? AllOf(std::move(parts), /*takes_later_hints=*/true) : AnyOf(std::move(parts));
  }

  Made OfRanges(std::string_view bytes, bool is_required) {
    TUSK_ASSIGN(const std::vector<KeyRange> ranges, RangesOfFilter(bytes));
    if (is_required) required_rows_ = ranges;
    return OfKeys([ranges](std::string_view key) {
      const auto after = std::ranges::partition_point(ranges, [key](const KeyRange& range) { return range.start <= key; });
      return after != ranges.begin() && std::prev(after)->Contains(key);
    });
  }

  Made OfColumnPage(std::string_view name, std::string_view bytes) {
    TUSK_ASSIGN(const auto page, Decode<pb::ColumnPaginationFilter>(bytes));
    if (name == "ColumnCountGetFilter") return std::unique_ptr<Filter>(std::make_unique<ColumnCountGetFilter>(page.limit()));
    if (page.has_column_offset()) return std::unique_ptr<Filter>(std::make_unique<ColumnsFromFilter>(page));
    return MakeNamedFilter(name, {NumberArgument(page.limit()), NumberArgument(page.offset())}, reversed_, failure_.get());
  }

  // `is_required`: a row that this filter rejects is not returned.
  Made Make(const pb::Pair& object, int depth, bool is_required) {
    if (depth > kMaxFilterDepth) return InvalidArgument("filters may be nested at most 20 levels deep");
    TUSK_ASSIGN(const std::string_view name, BuiltInClassOf(object));
    const std::string_view bytes = object.value();
    if (name == "FilterList") return OfList(bytes, depth, is_required);
    if (name == "MultiRowRangeFilter") return OfRanges(bytes, is_required);
    if (name == "ColumnPaginationFilter" || name == "ColumnCountGetFilter") return OfColumnPage(name, bytes);
    if (name == "FuzzyRowFilter") {
      TUSK_ASSIGN(KeyTest test, FuzzyTestOf(bytes));
      return OfKeys(std::move(test));
    }
    if (name == "RandomRowFilter") {
      TUSK_ASSIGN(const auto sample, Decode<pb::RandomRowFilter>(bytes));
      return OfKeys([chance = double{sample.chance()}, random = Random(SecureRandom64())](std::string_view) mutable {
        return random.Unit() < chance;
      });
    }
    if (name == "SkipFilter" || name == "WhileMatchFilter") {
      has_while_ = has_while_ || name != "SkipFilter";
      TUSK_ASSIGN(const auto wrapper, Decode<pb::Text>(bytes));
      TUSK_ASSIGN(const auto inner, Decode<pb::Pair>(wrapper.text()));
      TUSK_ASSIGN(std::unique_ptr<Filter> watched, Make(inner, depth + 1, false));
      return name == "SkipFilter" ? SkipRowUnless(std::move(watched)) : ScanWhile(std::move(watched));
    }
    TUSK_ASSIGN(const FilterArguments arguments, ArgumentsOfFilter(name, bytes));
    return MakeNamedFilter(name, arguments, reversed_, failure_.get());
  }

  const bool reversed_;
  const std::shared_ptr<Status> failure_ = std::make_shared<Status>();
  std::vector<KeyRange> required_rows_{KeyRange()};
  bool has_while_ = false;
};

}  // namespace

Result<DecodedFilter> DecodeFilter(const pb::Pair& filter, bool reversed) {
  if (filter.value().size() > kMaxEncodedFilterBytes) return InvalidArgument("the filter has more than 1 MiB; use a shorter one");
  return FilterDecoder(reversed).Run(filter);
}

}  // namespace tusk::tablets::hbase
