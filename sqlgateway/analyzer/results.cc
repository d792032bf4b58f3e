// The rows that a statement returns.
#include <algorithm>
#include <utility>

#include "sqlgateway/analyzer/coercion.h"
#include "sqlgateway/analyzer/data_changes.h"
#include "sqlgateway/analyzer/templates.h"

namespace tusk::sql::analyzer {
namespace {

// The text of these needs the system catalog, or differs from that of their engine type.
bool IsSentAsText(const Column& column) {
  const types::Type& type = column.value.type;
  return IsObjectIdentifier(types::ElementOf(type)) || type.Is(types::oid::kInt2Vector) || type.Is(types::oid::kOidVector);
}

}  // namespace

std::string FinishColumns(std::vector<Column>* columns, Reader reader) {
  if (reader == Reader::kEngine) return PrintTargets(*columns, EngineNamesOf(*columns));
  std::vector<std::string> names;
  for (Column& column : *columns) {
    if (IsSentAsText(column)) column.value = OutputOf(column.value);
    names.push_back(QuotedName(column.name.empty() ? "?column?" : column.name));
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
  if (reader == Reader::kClient && std::ranges::any_of(query.targets, IsSentAsText))
    query = WithFreeTargets(scope, std::move(query));
  const std::string list = FinishColumns(&query.targets, reader);
  return dialect::Query{.sql = query.head + list + query.tail, .columns = ResultColumnsOf(query.targets)};
}

}  // namespace tusk::sql::analyzer
