#include "sqlgateway/server/worker/system/catalog_registry.h"

#include <charconv>
#include <set>
#include <sstream>

#include "sqlgateway/execution/warehouse/engine_calls.h"

namespace tusk::sql::worker {

void CatalogRegistry::AddTable(std::string name, std::string_view columns, std::vector<std::string> keys,
                               std::function<CatalogRows(SystemCatalog&, const engine::VirtualScan&)> rows) {
  engine::VirtualTable table{std::move(name),
                             {},
                             [catalog = catalog_, rows = std::move(rows)](const engine::VirtualScan& scan) {
                               const std::lock_guard lock(catalog->mutex());
                               return rows(*catalog, scan);
                             },
                             std::move(keys)};
  std::istringstream list{std::string(columns)};
  for (std::string column, type; list >> column >> type;) table.columns.emplace_back(column, type.substr(0, type.find(',')));
  engine_.Add(std::move(table));
}

void CatalogRegistry::AddFunction(std::string name, std::vector<std::string> arguments, std::string result,
                                  std::function<engine::Cell(SystemCatalog&, const std::vector<std::string>&)> call) {
  engine_.Add(engine::VirtualFunction{std::move(name), std::move(arguments), std::move(result),
                                      [catalog = catalog_, call = std::move(call)](const Cells& given) {
                                        std::vector<std::string> values;
                                        for (const engine::Cell& cell : given) {
                                          if (!cell) return engine::Cell();
                                          values.push_back(*cell);
                                        }
                                        const std::lock_guard lock(catalog->mutex());
                                        return call(*catalog, values);
                                      }});
}

std::string ListText(const std::vector<std::string>& elements) {
  std::string text = "[";
  for (const std::string& element : elements) {
    text += text.size() == 1 ? "'" : ", '";
    for (const char c : element) text += c == '\'' || c == '\\' ? std::string{'\\', c} : std::string{c};
    text += "'";
  }
  return text + "]";
}

uint32_t ParseOid(const std::string& text) {
  uint32_t oid = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), oid);
  return error == std::errc() && end == text.data() + text.size() ? oid : 0;
}

std::vector<RelationPtr> RelationsOfScan(SystemCatalog& catalog, const engine::VirtualScan& scan,
                                         const std::vector<std::string>& oid_columns) {
  for (const std::string& column : oid_columns) {
    const engine::VirtualScan::Values* const oids = scan.ValuesOf(column);
    if (oids == nullptr) continue;
    std::vector<RelationPtr> relations;
    std::set<RelationPtr> seen;
    for (const std::string& oid : *oids) {
      RelationPtr relation = catalog.Find(ParseOid(oid));
      if (relation && seen.insert(relation).second) relations.push_back(std::move(relation));
    }
    return relations;
  }
  return catalog.Relations();
}

void RequireDefinition(SystemCatalog& catalog, const RelationDescription& relation) {
  if (relation.snapshot || !relation.source.is_table()) return;
  const Status status = catalog.names().Described(relation.source).status();
  // Only a dump lists a table that the user may not read, and it fails to lock the table if it needs it.
  if (!status.ok() && FromStatus(status).code == sqlstate::kNoPermission) return;
  const Status changed = Aborted("the log of " + relation.source.folder + " has changed while it was read; try again");
  warehouse::OrThrow(Result<bool>(status.ok() ? changed : status));
}

}  // namespace tusk::sql::worker
