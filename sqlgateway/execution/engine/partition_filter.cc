#include "sqlgateway/execution/engine/partition_filter.h"

#include <algorithm>

#include <duckdb/execution/expression_executor.hpp>
#include <duckdb/planner/expression/bound_columnref_expression.hpp>
#include <duckdb/planner/expression/bound_reference_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>

namespace tusk::sql::engine {

using duckdb::Expression;
using duckdb::idx_t;
using duckdb::LogicalType;

std::optional<std::vector<char>> MatchPartitions(duckdb::ClientContext& context, const tables::Snapshot& snapshot,
                                                 const FileIndex& files, duckdb::TableIndex table_index,
                                                 const duckdb::vector<duckdb::column_t>& column_ids,
                                                 const duckdb::vector<duckdb::unique_ptr<Expression>>& filters) {
  const tables::Metadata& metadata = snapshot.metadata;
  if (metadata.partition_columns.empty()) return std::nullopt;
  duckdb::vector<LogicalType> types;
  std::vector<const tables::Field*> fields;
  duckdb::vector<duckdb::unique_ptr<Expression>> usable;
  for (const auto& filter : filters) {
    auto copy = filter->Copy();
    bool only_partition = true, any = false;
    duckdb::ExpressionIterator::VisitExpressionMutable<duckdb::BoundColumnRefExpression>(
        copy, [&](duckdb::BoundColumnRefExpression& column, duckdb::unique_ptr<Expression>& place) {
          const auto binding = column.Binding();
          const idx_t index = binding.column_index.GetIndex();
          if (binding.table_index != table_index || index >= column_ids.size() || column_ids[index] >= metadata.fields.size() ||
              !IsPartitionColumn(metadata, metadata.fields[column_ids[index]].name)) {
            only_partition = false;
            return;
          }
          any = true;
          const tables::Field* field = &metadata.fields[column_ids[index]];
          size_t slot = 0;
          while (slot < fields.size() && fields[slot] != field) ++slot;
          if (slot == fields.size()) {
            fields.push_back(field);
            types.push_back(column.GetReturnType());
          }
          place = duckdb::make_uniq<duckdb::BoundReferenceExpression>(column.GetReturnType(), slot);
        });
    if (only_partition && any && !copy->IsVolatile()) usable.push_back(std::move(copy));
  }
  if (usable.empty()) return std::nullopt;

  std::vector<const FileIndex::Values*> values;
  for (size_t i = 0; i < fields.size(); ++i) values.push_back(&files.ValuesOf(snapshot, *fields[i], types[i]));
  std::vector<std::unique_ptr<duckdb::ExpressionExecutor>> conditions;
  for (const auto& filter : usable) conditions.push_back(std::make_unique<duckdb::ExpressionExecutor>(context, *filter));

  std::vector<char> matched(snapshot.files.size(), 0);
  duckdb::DataChunk chunk;
  chunk.InitializeEmpty(types);
  for (size_t begin = 0; begin < matched.size(); begin += STANDARD_VECTOR_SIZE) {
    const size_t count = std::min<size_t>(STANDARD_VECTOR_SIZE, matched.size() - begin);
    for (size_t column = 0; column < values.size(); ++column)
      chunk.data[column].Reference(*(*values[column])[begin / STANDARD_VECTOR_SIZE]);
    chunk.SetCardinalityUnsafe(count);
    std::vector<size_t> met(count, 0);  // how many conditions
    for (const auto& condition : conditions) {
      duckdb::SelectionVector selected(count);
      const idx_t matches = condition->SelectExpression(chunk, selected);
      for (idx_t i = 0; i < matches; ++i) ++met[selected.get_index(i)];
    }
    for (size_t i = 0; i < count; ++i) matched[begin + i] = met[i] == conditions.size();
  }
  return matched;
}

}  // namespace tusk::sql::engine
