#include "sqlgateway/execution/engine/table_names.h"

#include <duckdb/catalog/catalog_entry/table_function_catalog_entry.hpp>
#include <duckdb/function/replacement_scan.hpp>
#include <duckdb/main/config.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/parser/expression/constant_expression.hpp>
#include <duckdb/parser/expression/function_expression.hpp>
#include <duckdb/parser/parser.hpp>
#include <duckdb/parser/statement/select_statement.hpp>
#include <duckdb/parser/tableref/subqueryref.hpp>
#include <duckdb/parser/tableref/table_function_ref.hpp>
#include <utility>

#include "common/base/random.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/formats/parquet_scans.h"
#include "sqlgateway/execution/engine/formats/text_scan.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/engine/plans/plan_names.h"
#include "sqlgateway/execution/engine/pruning/planned_reads.h"
#include "sqlgateway/execution/engine/scans/table_files.h"

namespace tusk::sql::engine {

using duckdb::Identifier;

duckdb::unique_ptr<duckdb::TableRef> Reference(duckdb::ClientContext& context, Result<Found> found, const std::string& name,
                                               const std::function<uint64_t(TableData)>& number) {
  if (!found.ok()) Raise(found.status());
  if (auto* table = std::get_if<TableData>(&*found)) {
    const Identifier function(ScanFunctionOf(*table));
    duckdb::vector<duckdb::unique_ptr<duckdb::ParsedExpression>> arguments;
    arguments.push_back(duckdb::ConstantExpression::FromValue(duckdb::Value(std::to_string(number(std::move(*table))))));
    auto scan = duckdb::make_uniq<duckdb::TableFunctionRef>();
    scan->function = duckdb::make_uniq<duckdb::FunctionExpression>(function, std::move(arguments));
    scan->alias = Identifier(name);
    return scan;
  }
  if (const auto* query = std::get_if<SubQuery>(&*found)) {
    duckdb::Parser parser(context);
    parser.ParseQuery(query->sql);
    auto select = duckdb::unique_ptr_cast<duckdb::SQLStatement, duckdb::SelectStatement>(std::move(parser.statements.at(0)));
    return duckdb::make_uniq<duckdb::SubqueryRef>(std::move(select), Identifier(query->alias.empty() ? name : query->alias));
  }
  return nullptr;
}

TableNames::Scope::Scope(TableNames& names) : names_(names), before_(std::exchange(names.scope_, this)) {}

TableNames::Scope::~Scope() {
  if (names_.scope_ == this) names_.scope_ = before_;
  for (const uint64_t number : numbers_) {
    names_.tables_.erase(number);
    names_.lent_rows_.erase(number);
    names_.foreign_rows_.erase(number);
  }
  const std::lock_guard lock(names_.files_->mutex);
  for (const std::string& name : loans_) names_.files_->loans.erase(name);
}

std::string TableNames::Lend(std::shared_ptr<dfs::FileSystem> files, std::string folder) {
  if (scope_ == nullptr) return {};
  scope_->loans_.push_back(std::to_string(SecureRandom64()) + std::to_string(SecureRandom64()));
  const std::lock_guard lock(files_->mutex);
  files_->loans[scope_->loans_.back()] = {std::move(files), std::move(folder)};
  return std::string(kDfsScheme) + scope_->loans_.back();
}

std::string TableNames::LendRows(std::function<PackedRows()> open) {
  if (scope_ == nullptr) return {};
  const uint64_t number = scope_->numbers_.emplace_back(SecureRandom64());
  lent_rows_.emplace(number, std::move(open));
  return "tusk_lent_rows('" + std::to_string(number) + "')";
}

std::function<PackedRows()> TableNames::FindLentRows(uint64_t number) const {
  const auto found = lent_rows_.find(number);
  return found == lent_rows_.end() ? nullptr : found->second;
}

std::string TableNames::LendForeignRows(std::shared_ptr<const ForeignRows> rows) {
  if (scope_ == nullptr) return {};
  const uint64_t number = scope_->numbers_.emplace_back(SecureRandom64());
  foreign_rows_.emplace(number, std::move(rows));
  return "tusk_foreign_rows('" + std::to_string(number) + "')";
}

std::shared_ptr<const ForeignRows> TableNames::FindForeignRows(uint64_t number) const {
  const auto found = foreign_rows_.find(number);
  return found == foreign_rows_.end() ? nullptr : found->second;
}

struct TableNames::Link final : duckdb::ReplacementScanData {
  explicit Link(TableNames* its_names) : names(its_names) {}
  TableNames* const names;
};

void TableNames::Serve(duckdb::DatabaseInstance& database) {
  duckdb::ExtensionLoader loader(database, "tusk");
  const TableByNumber find = [this](uint64_t number) -> const TableData& {
    const auto found = tables_.find(number);
    if (found == tables_.end()) Raise(Refuse(sqlstate::kUndefinedFunction, "function tusk_scan does not exist"));
    return found->second;
  };
  loader.RegisterFunction(MakeTableScan(loader.GetTableFunction(Identifier("parquet_scan")).functions, find, true));
  AddParquetChecks(loader);
  AddFileScans(database, files_, find);
  AddLogOptimizer(database);
  AddPlanNames(database);
  // Before DuckDB's own, which go by the ends of names.
  duckdb::ReplacementScanList scans;
  scans.emplace_back(Replace, duckdb::make_uniq<Link>(this));
  auto& all = duckdb::DBConfig::GetConfig(database).replacement_scans;
  for (const auto& scan : all.Snapshot()) scans.emplace_back(scan->function, std::move(scan->data));
  all = std::move(scans);
}

duckdb::unique_ptr<duckdb::TableRef> TableNames::Replace(duckdb::ClientContext& context, duckdb::ReplacementScanInput& input,
                                                         duckdb::optional_ptr<duckdb::ReplacementScanData> data) {
  TableNames& names = *data->Cast<Link>().names;
  if (!names.find_ || names.scope_ == nullptr) return nullptr;
  ++names.lookups_;
  return Reference(context, names.find_(input.schema_name, input.table_name), input.table_name, [&](TableData table) {
    const uint64_t number = SecureRandom64();  // tusk_scan() is a function that anybody may call
    names.scope_->numbers_.push_back(number);
    names.tables_.emplace(number, std::move(table));
    return number;
  });
}

}  // namespace tusk::sql::engine
