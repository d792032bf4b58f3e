// The PostgreSQL types of a view's columns, which are stored for the system catalog (docs/developing/formats/tables.md).
//
// Thread: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "sqlgateway/storage/catalog/definition.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::worker {

void AddViewColumn(const std::string& name, const types::Type& type, catalog::Definition* view);
// Returns the type of a column of a view or an external table. For an enum or a domain, that is its base type.
types::Type DefinedColumnType(const catalog::Definition& definition, size_t index);
// Returns the oid of the column's enum or domain, or of the array of that.
std::optional<uint32_t> DefinedUserTypeOid(const catalog::Definition& definition, size_t index);

}  // namespace tusk::sql::worker
