// The rows that a statement returns.
#include <algorithm>
#include <utility>

#include "common/text/sql_quoting.h"
#include "sqlgateway/language/analyzer/data_changes.h"
#include "sqlgateway/language/analyzer/templates.h"

namespace tusk::sql::analyzer {
namespace {

bool NeedsObjectNames(const Column& column) { return HasObjectIdentifiers(column.value.type); }

}  // namespace

std::string FinishColumns(std::vector<Column>* columns, Reader reader) {
  if (reader == Reader::kEngine) return PrintTargets(*columns, EngineNamesOf(*columns));
  std::vector<std::string> names;
  for (Column& column : *columns) {
    if (NeedsObjectNames(column)) column.value = reader == Reader::kFile ? OutputOf(column.value) : WithObjectNames(column.value);
    names.push_back(text::QuoteSqlName(column.name.empty() ? "?column?" : column.name));
  }
  return PrintTargets(*columns, names);
}

std::shared_ptr<const dialect::ResultColumns> ResultColumnsOf(const std::vector<Column>& columns) {
  if (columns.empty()) return nullptr;
  auto result = std::make_shared<dialect::ResultColumns>();
  for (const Column& column : columns) result->columns.push_back({column.name, column.value.type, column.table, column.number});
  return result;
}

Result<dialect::Query> FinishQuery(Scope& scope, Select query, Reader reader) {
  if (query.targets.empty()) return Unsupported(scope, "a result without columns is not supported", -1, "Select a constant.");
  constexpr size_t kMaxResultColumns = 32767;
  if (query.targets.size() > kMaxResultColumns)
    return Fail(scope, sqlstate::kTooManyColumns, "a result can have at most 32767 columns");
  if (reader != Reader::kEngine && std::ranges::any_of(query.targets, NeedsObjectNames))
    query = WithFreeTargets(scope, std::move(query));
  const std::string list = FinishColumns(&query.targets, reader);
  return dialect::Query{.sql = query.head + list + query.tail, .columns = ResultColumnsOf(query.targets)};
}

}  // namespace tusk::sql::analyzer
