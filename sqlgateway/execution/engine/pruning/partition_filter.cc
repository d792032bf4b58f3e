#include "sqlgateway/execution/engine/pruning/partition_filter.h"

#include <algorithm>

#include <duckdb/execution/expression_executor.hpp>
#include <duckdb/planner/expression/bound_columnref_expression.hpp>
#include <duckdb/planner/expression/bound_reference_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include "sqlgateway/execution/engine/types.h"

namespace tusk::sql::engine {
namespace {

// A condition over a chunk that has these columns.
struct PartitionCondition {
  duckdb::unique_ptr<duckdb::Expression> expression;
  std::vector<const tables::Field*> fields{};
  duckdb::vector<duckdb::LogicalType> types{};
};

std::optional<PartitionCondition> BindToPartitions(const tables::Metadata& metadata, const ScanColumns& columns,
                                                   const duckdb::Expression& condition) {
  PartitionCondition bound{condition.Copy()};
  if (columns.table) {
    duckdb::ExpressionIterator::VisitExpressionMutable<duckdb::BoundColumnRefExpression>(
        bound.expression, [&](duckdb::BoundColumnRefExpression& column, duckdb::unique_ptr<duckdb::Expression>& place) {
          bound.fields.push_back(columns.FieldOf(column, metadata));
          bound.types.push_back(column.GetReturnType());
          place = duckdb::make_uniq<duckdb::BoundReferenceExpression>(bound.types.back(), bound.types.size() - 1);
        });
  } else {
    for (const duckdb::column_t field : columns.fields) {
      if (field >= metadata.fields.size()) return std::nullopt;
      bound.fields.push_back(&metadata.fields[field]);
      bound.types.push_back(FromDelta(metadata.fields[field].type));
    }
  }
  const auto is_partition = [&](const tables::Field* field) {
    return field != nullptr && IsPartitionColumn(metadata, field->name);
  };
  if (bound.fields.empty() || !std::ranges::all_of(bound.fields, is_partition)) return std::nullopt;
  return bound;
}

FilePlaces EvaluateOnPartitions(duckdb::ClientContext& context, const ScanFiles& files, const PartitionCondition& condition) {
  std::vector<const FileIndex::Values*> values;
  for (size_t i = 0; i < condition.fields.size(); ++i)
    values.push_back(&files.index->ValuesOf(*files.table.snapshot, *condition.fields[i], condition.types[i]));
  duckdb::ExpressionExecutor executor(context, *condition.expression);
  const FilePlaces& places = files.places;
  FilePlaces matched;
  // Each turn takes the files whose values are in the same vector.
  for (size_t begin = 0, count = 0; begin < places.size(); begin += count) {
    const size_t vector = places[begin] / STANDARD_VECTOR_SIZE;
    duckdb::SelectionVector rows(STANDARD_VECTOR_SIZE);
    for (count = 0; begin + count < places.size() && places[begin + count] / STANDARD_VECTOR_SIZE == vector; ++count)
      rows.set_index(count, places[begin + count] % STANDARD_VECTOR_SIZE);
    duckdb::DataChunk chunk;
    chunk.InitializeEmpty(condition.types);
    for (size_t i = 0; i < values.size(); ++i) chunk.data[i].Slice(*(*values[i])[vector], rows, count);
    chunk.SetCardinalityUnsafe(count);
    duckdb::SelectionVector selected(count);
    const duckdb::idx_t matches = executor.SelectExpression(chunk, selected);
    for (duckdb::idx_t i = 0; i < matches; ++i) matched.push_back(places[begin + selected.get_index(i)]);
  }
  std::ranges::sort(matched);
  return matched;
}

}  // namespace

std::optional<FilePlaces> MatchPartitions(duckdb::ClientContext& context, const ScanFiles& files, const ScanColumns& columns,
                                          const duckdb::Expression& condition) {
  const tables::Metadata& metadata = files.table.snapshot->metadata;
  if (metadata.partition_columns.empty() || condition.IsVolatile() || condition.HasParameter()) return std::nullopt;
  const std::optional<PartitionCondition> bound = BindToPartitions(metadata, columns, condition);
  if (!bound) return std::nullopt;
  try {
    return EvaluateOnPartitions(context, files, *bound);
  } catch (const std::exception&) {
    // Another condition may guard this one, as in `day = 0 OR 10 / day > 1`. If none does, the scan reports the error.
    return std::nullopt;
  }
}

}  // namespace tusk::sql::engine
