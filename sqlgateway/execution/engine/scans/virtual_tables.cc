#include "sqlgateway/execution/engine/scans/virtual_tables.h"

#include <algorithm>
#include <utility>

#include <duckdb/common/vector_operations/vector_operations.hpp>
#include <duckdb/function/table_function.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/planner/binder.hpp>
#include "sqlgateway/execution/engine/types.h"

namespace tusk::sql::engine {
namespace {

using duckdb::ClientContext;
using duckdb::Identifier;
using duckdb::LogicalType;
using duckdb::Value;

struct VirtualInfo final : duckdb::TableFunctionInfo {
  explicit VirtualInfo(VirtualTable what) : table(std::make_shared<const VirtualTable>(std::move(what))) {}
  const std::shared_ptr<const VirtualTable> table;
};
struct VirtualState final : duckdb::GlobalTableFunctionState {
  duckdb::vector<duckdb::column_t> columns;
  std::shared_ptr<const VirtualRows> rows;
  size_t next = 0;
};

duckdb::unique_ptr<duckdb::FunctionData> BindVirtual(ClientContext& context, duckdb::TableFunctionBindInput& input,
                                                     duckdb::vector<LogicalType>& types, duckdb::vector<Identifier>& names) {
  auto bind = duckdb::make_uniq<VirtualBind>();
  bind->table = input.table_function.function_info->Cast<VirtualInfo>().table;
  for (const auto& [name, type] : bind->table->columns) {
    names.emplace_back(name);
    types.push_back(duckdb::TransformStringToLogicalType(type, context));
  }
  // A plan may hold rows.
  if (input.binder) input.binder->SetAlwaysRequireRebind();
  return bind;
}

duckdb::unique_ptr<duckdb::GlobalTableFunctionState> BeginVirtual(ClientContext&, duckdb::TableFunctionInitInput& input) {
  auto state = duckdb::make_uniq<VirtualState>();
  state->columns = input.column_ids;
  return state;
}

void ScanVirtual(ClientContext&, duckdb::TableFunctionInput& input, duckdb::DataChunk& output) {
  const auto& bind = input.bind_data->Cast<VirtualBind>();
  auto& state = input.global_state->Cast<VirtualState>();
  // Rows are not read when the scan begins, because a join with an empty input never asks for them.
  if (!state.rows) state.rows = bind.rows ? bind.rows : bind.Read(state.columns);
  const size_t count = std::min<size_t>(STANDARD_VECTOR_SIZE, state.rows->size() - state.next);
  for (size_t column = 0; column < state.columns.size() && count > 0; ++column) {
    const duckdb::column_t id = state.columns[column];
    duckdb::Vector texts(LogicalType::VARCHAR);
    for (size_t row = 0; row < count; ++row) {
      const std::vector<Cell>& cells = (*state.rows)[state.next + row];
      texts.Append(id < cells.size() && cells[id] ? Value(*cells[id]) : Value(LogicalType::VARCHAR));
    }
    duckdb::VectorOperations::DefaultCast(texts, output.data[column], count);
  }
  state.next += count;
  output.SetChildCardinality(count);
}

}  // namespace

std::shared_ptr<const VirtualRows> VirtualBind::Read(const duckdb::vector<duckdb::column_t>& columns) const {
  VirtualScan scan{.values = values};
  for (const duckdb::column_t id : columns) {
    if (id < table->columns.size()) scan.columns.insert(table->columns[id].first);
  }
  return std::make_shared<const VirtualRows>(table->rows(scan));
}

void AddVirtualTable(ClientContext& context, VirtualTable table) {
  duckdb::TableFunction function(Identifier(table.name), duckdb::vector<LogicalType>(), ScanVirtual, BindVirtual, BeginVirtual);
  function.projection_pushdown = true;
  function.verify_serialization = false;
  function.function_info = duckdb::make_shared_ptr<VirtualInfo>(std::move(table));
  duckdb::ExtensionLoader(*context.db, "tusk").RegisterFunction(std::move(function));
}

VirtualBind* VirtualBindOf(duckdb::LogicalGet& get) {
  return get.function.function == ScanVirtual ? &get.bind_data->Cast<VirtualBind>() : nullptr;
}

void AddVirtualFunction(ClientContext& context, VirtualFunction function) {
  duckdb::vector<LogicalType> arguments;
  for (const std::string& type : function.arguments) arguments.push_back(ParseType(context, type));
  const LogicalType result = ParseType(context, function.result);
  duckdb::ScalarFunction scalar(
      Identifier(function.name), arguments, result,
      [call = function.call, result](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
        for (size_t row = 0; row < in.size(); ++row) {
          std::vector<Cell> cells;
          for (auto& column : in.data) {
            const Value value = column.GetValue(row);
            cells.push_back(value.IsNull() ? Cell() : Cell(value.ToString()));
          }
          const Cell answer = call(cells);
          out.SetValue(row, answer ? Value(*answer).DefaultCastAs(result) : Value(result));
        }
      });
  scalar.SetStability(function.each_time ? duckdb::FunctionStability::VOLATILE
                                         : duckdb::FunctionStability::CONSISTENT_WITHIN_QUERY);
  duckdb::ExtensionLoader(*context.db, "tusk").RegisterFunction(std::move(scalar));
}

}  // namespace tusk::sql::engine
