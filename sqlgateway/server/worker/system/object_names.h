// Converts between the names and the oids of objects, as the object identifier types do: regclass, regtype and the others.
//
// Errors: thrown, as in system_catalog.h.
// Thread: that of the catalog.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/server/worker/system/system_catalog.h"

namespace tusk::sql::worker {

// These return nothing if there is no such object.
std::optional<uint32_t> FindRelationOid(SystemCatalog& catalog, const std::string& written);
std::optional<TypeUse> FindTypeUse(SystemCatalog& catalog, const std::string& written);
// Returns all overloads of the name, or with a list of argument types behind it the one that has them.
std::vector<uint32_t> FindFunctionOids(SystemCatalog& catalog, const std::string& written);

// These return nothing if there is no such object. Relations include indexes and the catalog's own tables.
std::optional<dialect::Name> RelationNameOf(SystemCatalog& catalog, uint32_t oid);
std::optional<dialect::Name> FunctionNameOf(SystemCatalog& catalog, uint32_t oid);
std::vector<uint32_t> ArgumentTypesOf(SystemCatalog& catalog, uint32_t function);

// Whether the name without its schema means this object.
bool IsRelationVisible(SystemCatalog& catalog, const dialect::Name& name);
bool IsTypeVisible(SystemCatalog& catalog, const TypeDescription& type);
bool IsFunctionVisible(SystemCatalog& catalog, const dialect::Name& name);

// These write a name with its schema only if that is needed.
std::string RelationText(SystemCatalog& catalog, const dialect::Name& name);
std::string FunctionText(SystemCatalog& catalog, const dialect::Name& name);
// This is format_type.
std::string TypeText(SystemCatalog& catalog, uint32_t oid, std::optional<int32_t> modifier = {});

}  // namespace tusk::sql::worker
