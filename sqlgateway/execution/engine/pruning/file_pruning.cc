#include "sqlgateway/execution/engine/pruning/file_pruning.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include <duckdb/planner/expression/bound_between_expression.hpp>
#include <duckdb/planner/expression/list.hpp>
#include <duckdb/planner/filter/expression_filter.hpp>
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/engine/pruning/constant_range.h"
#include "sqlgateway/execution/engine/pruning/partition_filter.h"
#include "sqlgateway/execution/engine/pruning/time_bounds.h"
#include "sqlgateway/execution/engine/types.h"

namespace tusk::sql::engine {
namespace {

using duckdb::Expression;
using duckdb::ExpressionType;
using tables::ColumnBounds;
using ExpressionList = duckdb::vector<duckdb::unique_ptr<Expression>>;

// The engine compares each partition with each value of an IN list, so a longer list is searched instead.
constexpr size_t kMaxEvaluatedListValues = 64;

const duckdb::Value* ConstantIn(const Expression& expression) {
  if (expression.GetExpressionClass() != duckdb::ExpressionClass::BOUND_CONSTANT) return nullptr;
  return &expression.Cast<duckdb::BoundConstantExpression>().GetValue();
}

// Returns the range of a constant that is compared with the operand.
std::optional<ConstantRange> RangeBeside(const Expression& operand, const Expression& constant) {
  const duckdb::Value* value = ConstantIn(constant);
  if (value == nullptr || value->type() != operand.GetReturnType()) return std::nullopt;
  return RangeOfConstant(*value);
}

bool MayCompare(const ColumnBounds& column, ExpressionType comparison, const ConstantRange& constant) {
  if (comparison == ExpressionType::COMPARE_DISTINCT_FROM && column.may_have_null) return true;
  if (!column.may_have_value) return false;
  const bool less = !column.low || *column.low < constant.high;
  const bool greater = !column.high || *column.high > constant.low;
  const bool at_most = less || *column.low == constant.high;
  const bool at_least = greater || *column.high == constant.low;
  switch (comparison) {
    case ExpressionType::COMPARE_EQUAL:
    case ExpressionType::COMPARE_NOT_DISTINCT_FROM: return at_most && at_least;
    case ExpressionType::COMPARE_NOTEQUAL:
    case ExpressionType::COMPARE_DISTINCT_FROM: return less || greater;
    case ExpressionType::COMPARE_LESSTHAN: return less;
    case ExpressionType::COMPARE_LESSTHANOREQUALTO: return at_most;
    case ExpressionType::COMPARE_GREATERTHAN: return greater;
    case ExpressionType::COMPARE_GREATERTHANOREQUALTO: return at_least;
    default: return true;
  }
}

ColumnBounds BoundsOfPartition(const duckdb::Value& value) {
  ColumnBounds bounds{.may_have_null = value.IsNull(), .may_have_value = !value.IsNull()};
  if (const auto range = RangeOfConstant(value)) {
    bounds.low = range->low;
    bounds.high = range->high;
  }
  return bounds;
}

class FilePruner {
 public:
  FilePruner(duckdb::ClientContext& context, const ScanColumns& columns, ScanFiles* files)
      : context_(context), columns_(columns), files_(*files), snapshot_(*files->table.snapshot) {}

  // Partitions come first, so that the statistics of most files need not be parsed.
  void ApplyAll(const ExpressionList& conditions) {
    std::vector<const Expression*> others;
    for (const auto& condition : conditions) {
      if (!ApplyToPartitions(*condition)) others.push_back(condition.get());
    }
    for (const Expression* condition : others) ApplyToBounds(*condition);
  }

  // An optional filter is evaluated as true, although no row is needed that fails the condition in it.
  void ApplyTableFilter(const Expression& filter) {
    if (const auto inner = duckdb::ExpressionFilter::GetOptionalFilterChild(filter)) return ApplyTableFilter(*inner);
    if (filter.GetExpressionType() != ExpressionType::CONJUNCTION_AND) return Apply(filter);
    for (const auto& term : TermsOf(filter)) ApplyTableFilter(*term);
  }

 private:
  static const ExpressionList& TermsOf(const Expression& conjunction) {
    return conjunction.Cast<duckdb::BoundConjunctionExpression>().GetChildren();
  }
  static const ExpressionList& OperandsOf(const Expression& op) {
    return op.Cast<duckdb::BoundOperatorExpression>().GetChildren();
  }

  void Apply(const Expression& condition) {
    if (!ApplyToPartitions(condition)) ApplyToBounds(condition);
  }

  bool ApplyToPartitions(const Expression& condition) {
    if (condition.GetExpressionType() == ExpressionType::COMPARE_IN && OperandsOf(condition).size() > kMaxEvaluatedListValues &&
        ApplyList(OperandsOf(condition)))
      return true;
    std::optional<FilePlaces> matched = MatchPartitions(context_, files_, columns_, condition);
    if (!matched) return false;
    files_.places = std::move(*matched);
    return true;
  }

  void ApplyToBounds(const Expression& condition) {
    switch (condition.GetExpressionType()) {
      case ExpressionType::CONJUNCTION_AND: return ApplyAll(TermsOf(condition));
      case ExpressionType::CONJUNCTION_OR: return ApplyAny(TermsOf(condition));
      case ExpressionType::COMPARE_IN: ApplyList(OperandsOf(condition)); return;
      case ExpressionType::OPERATOR_IS_NULL: return Keep(*OperandsOf(condition)[0], &ColumnBounds::may_have_null);
      case ExpressionType::OPERATOR_IS_NOT_NULL: return Keep(*OperandsOf(condition)[0], &ColumnBounds::may_have_value);
      case ExpressionType::OPERATOR_NOT: return KeepWith(*OperandsOf(condition)[0], ExpressionType::COMPARE_EQUAL, {0.0L, 0.0L});
      case ExpressionType::BOUND_COLUMN_REF: return KeepWith(condition, ExpressionType::COMPARE_EQUAL, {1.0L, 1.0L});
      default:
        if (condition.GetExpressionClass() == duckdb::ExpressionClass::BOUND_FUNCTION)
          ApplyCall(condition.Cast<duckdb::BoundFunctionExpression>());
    }
  }

  void ApplyAny(const ExpressionList& terms) {
    const FilePlaces all = files_.places;
    FilePlaces unmatched = all;
    for (const auto& term : terms) {
      files_.places = unmatched;
      Apply(*term);
      unmatched = Without(unmatched, files_.places);
    }
    files_.places = Without(all, unmatched);
  }
  static FilePlaces Without(const FilePlaces& all, const FilePlaces& some) {
    FilePlaces rest;
    std::ranges::set_difference(all, some, std::back_inserter(rest));
    return rest;
  }

  // Returns false if bounds say nothing about this IN list.
  bool ApplyList(const ExpressionList& operands) {
    if (BoundedFieldOf(BoundedChain(context_, *operands[0])) == nullptr) return false;
    std::vector<ConstantRange> ranges;
    for (size_t i = 1; i < operands.size(); ++i) {
      if (const duckdb::Value* value = ConstantIn(*operands[i]); value != nullptr && value->IsNull()) continue;
      const auto range = RangeBeside(*operands[0], *operands[i]);
      if (!range) return false;
      ranges.push_back(*range);
    }
    std::ranges::sort(ranges, {}, &ConstantRange::high);
    Keep(*operands[0], [&](const ColumnBounds& column) {
      const auto first = column.low ? std::ranges::lower_bound(ranges, *column.low, {}, &ConstantRange::high) : ranges.begin();
      return first != ranges.end() && MayCompare(column, ExpressionType::COMPARE_EQUAL, *first);
    });
    return true;
  }

  void ApplyCall(const duckdb::BoundFunctionExpression& call) {
    using Between = duckdb::BoundBetweenExpression;
    const ExpressionList& arguments = call.GetChildren();
    if (call.GetExpressionType() == ExpressionType::COMPARE_BETWEEN) {
      ApplyComparison(Between::Input(call), Between::LowerComparisonType(call), Between::LowerBound(call));
      ApplyComparison(Between::Input(call), Between::UpperComparisonType(call), Between::UpperBound(call));
    } else if (duckdb::BoundComparisonExpression::IsComparison(call)) {
      ApplyComparison(*arguments[0], call.GetExpressionType(), *arguments[1]);
    } else if (call.Function().GetName() == "prefix" || call.Function().GetName() == "starts_with") {
      // The optimizer turns LIKE 'a%' into the first.
      const auto range = RangeBeside(*arguments[0], *arguments[1]);
      const std::string* prefix = range ? std::get_if<std::string>(&range->low) : nullptr;
      if (prefix != nullptr) KeepWith(*arguments[0], ExpressionType::COMPARE_EQUAL, {*prefix, *prefix + '\xFF'});
    }
  }

  void ApplyComparison(const Expression& left, ExpressionType comparison, const Expression& right) {
    if (const auto range = RangeBeside(left, right)) KeepWith(left, comparison, *range);
    if (const auto range = RangeBeside(right, left)) KeepWith(right, duckdb::FlipComparisonExpression(comparison), *range);
  }

  // Returns the field from whose bounds those of the operand follow, or null. With a collation, the operand is a call.
  const tables::Field* BoundedFieldOf(const BoundedChain& operand) const {
    const Expression& column = operand.input();
    const tables::Field* field = columns_.FieldOf(column, snapshot_.metadata);
    if (field == nullptr || IsTextTable(snapshot_.metadata)) return nullptr;
    return column.GetReturnType() == FromDelta(field->type) ? field : nullptr;
  }

  void KeepWith(const Expression& operand, ExpressionType comparison, const ConstantRange& constant) {
    Keep(operand, [&](const ColumnBounds& column) { return MayCompare(column, comparison, constant); });
  }

  void Keep(const Expression& operand, const std::function<bool(const ColumnBounds&)>& may_match) {
    const BoundedChain chain(context_, operand);
    const tables::Field* field = BoundedFieldOf(chain);
    if (field == nullptr) return;
    if (IsPartitionColumn(snapshot_.metadata, field->name)) {
      const FileIndex::Values& values = files_.index->ValuesOf(snapshot_, *field, FromDelta(field->type));
      std::erase_if(files_.places, [&](uint32_t place) {
        const duckdb::Value value = values[place / STANDARD_VECTOR_SIZE]->GetValue(place % STANDARD_VECTOR_SIZE);
        return !may_match(chain.Apply(BoundsOfPartition(value)));
      });
      return;
    }
    const FileIndex::Bounds& bounds = files_.index->BoundsOf(snapshot_, *field, files_.places);
    std::erase_if(files_.places, [&](uint32_t place) { return !may_match(chain.Apply(*bounds[place])); });
  }

  duckdb::ClientContext& context_;
  const ScanColumns& columns_;
  ScanFiles& files_;
  const tables::Snapshot& snapshot_;
};

}  // namespace

void PruneFiles(duckdb::ClientContext& context, const ScanColumns& columns, const ExpressionList& conditions, ScanFiles* files) {
  FilePruner(context, columns, files).ApplyAll(conditions);
}

void PruneFiles(duckdb::ClientContext& context, const duckdb::vector<duckdb::column_t>& fields,
                const duckdb::TableFilterSet& filters, ScanFiles* files) {
  for (const auto& entry : filters) {
    const ScanColumns column{std::nullopt, {fields[entry.GetIndex().GetIndex()]}};
    const auto& filter = duckdb::ExpressionFilter::GetExpressionFilter(entry.Filter(), "PruneFiles");
    FilePruner(context, column, files).ApplyTableFilter(*filter.expr);
  }
}

}  // namespace tusk::sql::engine
