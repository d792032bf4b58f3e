#include <algorithm>
#include <optional>

#include "common/base/try.h"
#include "tablets/model/filter_node.h"
#include "tablets/model/key_range.h"
#include "tablets/model/limits.h"
#include "tablets/model/row_filter.h"
#include "tablets/model/timestamps.h"

namespace tusk::tablets {
namespace {

// Returns the one name that a regular expression matches, if it has no operators.
std::optional<std::string> ExactName(std::string_view pattern) {
  std::string name;
  for (size_t i = 0; i < pattern.size(); ++i) {
    const bool is_escaped = pattern[i] == '\\' && i + 1 < pattern.size();
    const char c = pattern[is_escaped ? ++i : i];
    const bool is_alphanumeric = std::isalnum(static_cast<unsigned char>(c)) != 0;
    if (c != '_' && c != '-' && (is_escaped ? c != '.' : !is_alphanumeric)) return std::nullopt;
    name += c;
  }
  return name;
}

Status CompileRegex(const std::string& pattern, FilterNode* node) {
  node->exact_name = ExactName(pattern);
  if (node->exact_name) return OkStatus();
  RE2::Options options(RE2::Latin1);
  options.set_log_errors(false);
  options.set_max_mem(1 << 20);
  node->regex = std::make_unique<RE2>(pattern, options);
  if (node->regex->ok()) return OkStatus();
  return InvalidArgument("the filter's pattern " + QuoteKey(pattern) +
                         " is no RE2 expression: " + QuoteKey(node->regex->error()));
}

bool HasLabel(const FilterNode& node) {
  return node.filter->has_apply_label_transformer() || std::ranges::any_of(node.parts, HasLabel);
}

Status Require(bool holds, const char* rule) {
  return holds ? OkStatus() : InvalidArgument(std::string("invalid filter: ") + rule);
}

Status CheckLabel(const std::string& label) {
  constexpr size_t kMaxLabelBytes = 15;
  return Require(!label.empty() && label.size() <= kMaxLabelBytes &&
                     label.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos,
                 "a label has 1 to 15 lowercase letters, digits and hyphens");
}

class FilterCompiler {
 public:
  explicit FilterCompiler(const Table& table) : table_(table) {}

  Status Compile(const bt::RowFilter& filter, int depth, bool in_condition, FilterNode* node) const {
    TUSK_TRY(Require(depth <= kMaxFilterDepth, "filters may be nested at most 20 levels deep"));
    node->filter = &filter;
    const auto add = [&](const bt::RowFilter& part) {
      return Compile(part, depth + 1, in_condition || filter.has_condition(), &node->parts.emplace_back());
    };
    if (filter.has_condition()) {
      TUSK_TRY(add(filter.condition().predicate_filter()));
      TUSK_TRY(add(filter.condition().true_filter()));
      return add(filter.condition().false_filter());
    }
    if (!filter.has_chain() && !filter.has_interleave()) return CompileSimple(filter, in_condition, node);
    for (const bt::RowFilter& part : filter.has_chain() ? filter.chain().filters() : filter.interleave().filters()) {
      TUSK_TRY(add(part));
    }
    TUSK_TRY(Require(!node->parts.empty(), "a chain or interleave needs at least one filter"));
    return Require(!filter.has_chain() || std::ranges::count_if(node->parts, HasLabel) <= 1,
                   "only one filter of a chain may apply a label");
  }

 private:
  Status CompileSimple(const bt::RowFilter& filter, bool in_condition, FilterNode* node) const {
    switch (filter.filter_case()) {
      case bt::RowFilter::kRowKeyRegexFilter: return CompileRegex(filter.row_key_regex_filter(), node);
      case bt::RowFilter::kFamilyNameRegexFilter:
        TUSK_TRY(CompileRegex(filter.family_name_regex_filter(), node));
        return node->exact_name ? table_.GetFamily(*node->exact_name).status() : OkStatus();
      case bt::RowFilter::kColumnQualifierRegexFilter: return CompileRegex(filter.column_qualifier_regex_filter(), node);
      case bt::RowFilter::kValueRegexFilter: return CompileRegex(filter.value_regex_filter(), node);
      case bt::RowFilter::kColumnRangeFilter: return table_.GetFamily(filter.column_range_filter().family_name()).status();
      case bt::RowFilter::kTimestampRangeFilter: return CheckTimestampRange(filter.timestamp_range_filter(), table_);
      case bt::RowFilter::kCellsPerRowOffsetFilter:
        return Require(filter.cells_per_row_offset_filter() >= 0, "cells_per_row_offset_filter must not be negative");
      case bt::RowFilter::kCellsPerRowLimitFilter:
        return Require(filter.cells_per_row_limit_filter() > 0, "cells_per_row_limit_filter must be positive");
      case bt::RowFilter::kCellsPerColumnLimitFilter:
        return Require(filter.cells_per_column_limit_filter() > 0, "cells_per_column_limit_filter must be positive");
      case bt::RowFilter::kRowSampleFilter:
        return Require(filter.row_sample_filter() > 0 && filter.row_sample_filter() < 1,
                       "row_sample_filter must be greater than 0 and less than 1");
      case bt::RowFilter::kApplyLabelTransformer: return CheckLabel(filter.apply_label_transformer());
      case bt::RowFilter::kSink:
        return Require(filter.sink() && !in_condition, "a sink must be true, and cannot be part of a condition");
      case bt::RowFilter::kPassAllFilter:
      case bt::RowFilter::kBlockAllFilter:
        return Require(filter.pass_all_filter() || filter.block_all_filter(),
                       "pass_all_filter and block_all_filter must be true");
      case bt::RowFilter::FILTER_NOT_SET:
        return Require(filter.ByteSizeLong() == 0, "it is of a kind that this server does not know");
      default: return OkStatus();
    }
  }

  const Table& table_;
};

}  // namespace

Result<RowFilter> RowFilter::Compile(const bt::RowFilter& filter, const Table& table, uint64_t seed, size_t max_bytes) {
  if (const size_t bytes = filter.ByteSizeLong(); bytes > max_bytes) {
    return InvalidArgument("the filter has " + std::to_string(bytes) + " bytes, and the limit is " + std::to_string(max_bytes) +
                           "; use a shorter one");
  }
  auto root = std::make_unique<FilterNode>();
  TUSK_TRY(FilterCompiler(table).Compile(filter, 0, false, root.get()));
  ReadPlan plan = PlanRead(*root, table);
  return RowFilter(std::move(root), std::move(plan), seed);
}

}  // namespace tusk::tablets
