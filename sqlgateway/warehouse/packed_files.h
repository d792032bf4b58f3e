// From packed rows (rowlog/packed_row.h) to data files. Thread: that of the operation.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "sqlgateway/warehouse/write_rows.h"

namespace tusk::sql::warehouse {

// Each call gives some, and none at the end. They have been checked.
using NextPackedRows = std::function<Result<std::string_view>()>;
Result<Written> WritePackedRows(Context& context, const std::string& folder, const tables::SnapshotPtr& table,
                                const NextPackedRows& next);

// The value of a column in a query of Engine::UseRows, or its default where the row asks for that.
std::string PackedValue(const tables::Field& field, size_t column);

// Rows are moved and checked with the rights of the table's owner, so its defaults and checks, which others may have written, must read nothing.
Status CheckExpressions(engine::Engine& engine, const tables::Metadata& table);

}  // namespace tusk::sql::warehouse
