// Adds the tables and functions that dialect/pg_catalog.sql is built on to the engine, and writes their values.
//
// Thread: the engine calls them from any thread, and they hold the catalog's mutex meanwhile.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/engine/scans/virtual_scan.h"
#include "sqlgateway/server/worker/system/system_catalog.h"

namespace tusk::sql::worker {

using Cells = std::vector<engine::Cell>;
using CatalogRows = std::vector<Cells>;

class CatalogRegistry {
 public:
  CatalogRegistry(engine::Engine& engine, std::shared_ptr<SystemCatalog> catalog)
      : engine_(engine), catalog_(std::move(catalog)) {}

  // `columns` lists names and engine types, as in "oid UINTEGER, name VARCHAR". For `keys`, see engine::VirtualTable.
  void AddTable(std::string name, std::string_view columns, std::vector<std::string> keys,
                std::function<CatalogRows(SystemCatalog&, const engine::VirtualScan&)> rows);
  // The function is NULL if one of its arguments is.
  void AddFunction(std::string name, std::vector<std::string> arguments, std::string result,
                   std::function<engine::Cell(SystemCatalog&, const std::vector<std::string>&)> call);

 private:
  engine::Engine& engine_;
  const std::shared_ptr<SystemCatalog> catalog_;
};

// These are defined in the files of the same names.
void AddRelationTables(CatalogRegistry& registry);
void AddConstraintTables(CatalogRegistry& registry);
void AddPartitionTables(CatalogRegistry& registry);
void AddTypeTables(CatalogRegistry& registry);
void AddDependencyTables(CatalogRegistry& registry);
void AddContinuousViewTable(CatalogRegistry& registry);
void AddModelList(CatalogRegistry& registry);
void AddObjectFunctions(CatalogRegistry& registry);
// `connect` opens a connection of another user that nobody else keeps.
void AddPrivilegeFunctions(CatalogRegistry& registry, SystemCatalog& catalog, warehouse::FilesOfUser connect);

std::string ListText(const std::vector<std::string>& elements);

// Writes a value as the engine reads it from a text. The character 0 is an empty text, as for the type "char".
template <class T>
engine::Cell ToCell(const T& value) {
  if constexpr (std::is_same_v<T, bool>) {
    return value ? "true" : "false";
  } else if constexpr (std::is_same_v<T, char>) {
    return std::string(value == '\0' ? 0 : 1, value);
  } else if constexpr (std::is_arithmetic_v<T>) {
    return std::to_string(value);
  } else if constexpr (std::is_constructible_v<std::string, T>) {
    return std::string(value);
  } else if constexpr (requires { value.has_value(); }) {
    return value ? ToCell(*value) : engine::Cell();
  } else {
    std::vector<std::string> elements;
    for (const auto& element : value) elements.push_back(*ToCell(element));
    return ListText(elements);
  }
}

template <class... T>
Cells MakeRow(const T&... values) {
  return {ToCell(values)...};
}

inline engine::Cell UnlessEmpty(const std::string& text) { return text.empty() ? engine::Cell() : engine::Cell(text); }

// Returns 0 for a text that is no oid.
uint32_t ParseOid(const std::string& text);

// Returns the relations whose rows a scan needs. They are looked up by the first of `oid_columns` that the scan restricts.
std::vector<RelationPtr> RelationsOfScan(SystemCatalog& catalog, const engine::VirtualScan& scan,
                                         const std::vector<std::string>& oid_columns);
// A table whose log is damaged is described by its name alone. This throws its error, for rows that only the log can give.
void RequireDefinition(SystemCatalog& catalog, const RelationDescription& relation);

}  // namespace tusk::sql::worker
