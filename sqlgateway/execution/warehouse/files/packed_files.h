// From packed rows (rowlog/packed_row.h) to data files. Thread: that of the operation.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::warehouse {

// Each call returns some rows that have already been checked, and none at the end.
using NextPackedRows = std::function<Result<std::string_view>()>;
Result<Written> WritePackedRows(Context& context, const std::string& folder, const tables::SnapshotPtr& table,
                                const NextPackedRows& next);

// Returns the type as which engine::PackedRows is to read the column: Delta's, or the engine's for numerics that keep their scales.
std::string PackedType(const tables::Field& field);
// The value of a column in a query of Engine::UseRows, or its default where the row asks for that.
std::string PackedValue(const tables::Field& field, size_t column);

// Rows are flushed and checked with the privileges of the table's owner. Its defaults and checks, which others may have written,
// must therefore contain no query.
Status CheckExpressions(engine::Engine& engine, const tables::Metadata& table);

// Applies entries among which there are upserts or deletes, in their order, and records the result in the transaction.
Status UpsertPackedRows(Context& context, const std::string& folder, const tables::SnapshotPtr& table,
                        const NextPackedRows& next);

}  // namespace tusk::sql::warehouse
