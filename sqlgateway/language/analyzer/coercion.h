// Which casts exist between PostgreSQL's types, and which type several values have in common (its manual, section 10.5).
//
// Thread: pure functions.
#pragma once

#include <span>

#include "sqlgateway/language/functions/signature.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::analyzer {

using functions::CastContext;

// Returns the category of pg_type, such as 'N' for numbers. Domains have that of their base type.
char CategoryOf(const types::Type& type);
bool IsPreferred(const types::Type& type);
bool IsString(const types::Type& type);
bool IsInteger(const types::Type& type);
// Whether it is regclass or one of its kind, whose values are oids that are shown as names.
bool IsObjectIdentifier(const types::Type& type);
// Returns int2[] for int2vector and oid[] for oidvector, and any other type as it is.
types::Type VectorAsArray(const types::Type& type);

bool CanCoerce(const types::Type& source, const types::Type& target, CastContext context);

struct CommonType {
  types::Type type{};
  // If not -1, there is no common type: the type with this index does not match `type`.
  int mismatch = -1;
};
// If all types are unknown, the result is text. It has a modifier only if all known types have the same.
CommonType CommonTypeOf(std::span<const types::Type> candidates);

}  // namespace tusk::sql::analyzer
