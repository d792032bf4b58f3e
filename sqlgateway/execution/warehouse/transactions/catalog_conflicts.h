// Detects changes of the catalog that another transaction has made impossible, and makes the check part of the commit's step.
//
// Whoever adds a reference requires that its target is unchanged, and advances a version (catalog/catalog_versions.h). Whoever
// drops, renames or alters an object requires that version to be unchanged since the last search for dependents. So of two such
// commits, the later one fails.
// Errors: 40001, and those of the file system. Thread: that of the operation.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/context.h"
#include "sqlgateway/storage/catalog/catalog_versions.h"

namespace tusk::sql::warehouse {

// A statement that drops the schema calls this before it looks at the schema's objects.
Status NoteSchemaContents(Context& context, const std::string& schema);

// A new table is written in its schema's directory, which a write would create again if somebody had dropped the schema.
Status NoteSchemaOfNewObject(NameResolver& names, const std::string& schema);
Status CheckSchemaOfNewObject(NameResolver& names, const std::string& schema);

// Returns a hash of what a domain or an enum allows, or 0 for another object.
uint64_t ShapeOfType(const catalog::Relation& relation);
// Requires that the types which the transaction has used still allow the same values.
Status CheckTypesInStep(Context& context, const std::vector<tables::Change>& changes, dfs::AtomicChange* step);

// Whether the commit needs the catalog's versions. One that only changes rows does not.
bool ChangesCatalog(const Transaction& transaction);

// Adds the conditions and the new versions to the step. `changes` are those of the commit.
Status CheckCatalogInStep(Context& context, const catalog::CatalogVersions& versions, const std::vector<tables::Change>& changes,
                          dfs::AtomicChange* step);

}  // namespace tusk::sql::warehouse
