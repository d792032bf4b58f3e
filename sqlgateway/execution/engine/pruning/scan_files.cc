#include "sqlgateway/execution/engine/pruning/scan_files.h"

#include <duckdb/planner/expression/bound_columnref_expression.hpp>
#include <duckdb/planner/expression/bound_reference_expression.hpp>

namespace tusk::sql::engine {

uint64_t ScanFiles::CountBytes() const {
  uint64_t bytes = 0;
  for (const uint32_t place : places) bytes += table.snapshot->files[place].size;
  return bytes;
}

ScanColumns ScanColumns::Of(const duckdb::LogicalGet& get) {
  ScanColumns columns{get.table_index, {}};
  for (const duckdb::ColumnIndex& column : get.GetColumnIds()) columns.fields.push_back(column.GetPrimaryIndex());
  return columns;
}

const tables::Field* ScanColumns::FieldOf(const duckdb::Expression& expression, const tables::Metadata& metadata) const {
  size_t position = fields.size();
  if (table && expression.GetExpressionClass() == duckdb::ExpressionClass::BOUND_COLUMN_REF) {
    const auto& column = expression.Cast<duckdb::BoundColumnRefExpression>();
    if (column.Depth() == 0 && column.Binding().table_index == *table) position = column.Binding().column_index.GetIndex();
  } else if (!table && expression.GetExpressionClass() == duckdb::ExpressionClass::BOUND_REF) {
    position = expression.Cast<duckdb::BoundReferenceExpression>().Index();
  }
  return position < fields.size() && fields[position] < metadata.fields.size() ? &metadata.fields[fields[position]] : nullptr;
}

}  // namespace tusk::sql::engine
