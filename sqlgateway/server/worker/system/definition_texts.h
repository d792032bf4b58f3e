// Writes the definitions of objects in PostgreSQL's dialect, as pg_get_viewdef and its relatives return them.
//
// A name gets its schema unless the session's search path finds the object without it. pg_dump relies on that.
//
// Errors: thrown, as in system_catalog.h.
// Thread: that of the catalog.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "sqlgateway/server/worker/system/system_catalog.h"

namespace tusk::sql::worker {

// A stored query or expression as the session sees it, and the objects that it names.
struct ShownText {
  struct Use {
    // A class_oid (built_in_objects.h).
    uint32_t catalog_table = 0;
    uint32_t oid = 0;
    // The columns of a relation that the text may read, as in dialect::Reference.
    std::set<std::string> columns{};
    bool all_columns = false;
  };
  std::string text{};
  std::vector<Use> uses{};
};

// The text has no final semicolon.
ShownText ViewText(SystemCatalog& catalog, const RelationDescription& view);
// `schema` is that of the table, the domain or the function that the expression belongs to.
ShownText ExpressionText(SystemCatalog& catalog, const std::string& schema, const std::string& expression);
ShownText DefaultText(SystemCatalog& catalog, const RelationDescription& table, const ColumnDescription& column);

std::string CheckDefinition(SystemCatalog& catalog, const std::string& schema, const std::string& expression, bool pretty);
std::string KeyDefinition(const tables::Index& key);
std::string ForeignKeyDefinition(SystemCatalog& catalog, const tables::ForeignKey& key);
// Returns the oid of an equal index in each of the table's partitions, or nothing if one of them lacks it.
std::vector<uint32_t> IndexesOfPartitions(SystemCatalog& catalog, const RelationDescription& table, const tables::Index& index);
std::string IndexDefinition(SystemCatalog& catalog, const RelationDescription& table, const tables::Index& index);
// Returns a column or an expression of the index. `number` starts at 1, and continues with the included columns.
std::string IndexColumnText(SystemCatalog& catalog, const RelationDescription& table, const tables::Index& index, size_t number);

std::string FunctionArgumentsText(SystemCatalog& catalog, const FunctionDescription& function, bool with_defaults);
std::string FunctionResultText(SystemCatalog& catalog, const FunctionDescription& function);
std::string FunctionDefinition(SystemCatalog& catalog, const FunctionDescription& function);

}  // namespace tusk::sql::worker
