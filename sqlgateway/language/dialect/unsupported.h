// The names of statements and of kinds of objects, so that what Tusk lacks is refused by name.
//
// Errors, thread: as in statements.h.
#pragma once

#include <string>
#include <string_view>

#include "sqlgateway/language/dialect/statements.h"

namespace tusk::sql::dialect {

// Returns the keywords that name the kind in a statement, such as MATERIALIZED VIEW.
std::string KeywordsOf(PgQuery__ObjectType type);
// Returns kOther for a kind of object that Tusk does not have.
ObjectKind KindOfObject(PgQuery__ObjectType type);

// Records the error "WHAT is not supported".
TranslatedStatement Unsupported(const std::string& what, TranslationContext* context, std::string hint = {});
// The same for a statement that has no translation.
TranslatedStatement UnsupportedStatement(const Node& statement, TranslationContext* context);

// These accept only what describes Tusk: strings that sort by their bytes, and the default tablespace.
void CheckCollation(Nodes name, TranslationContext* context);
void CheckTablespace(std::string_view name, TranslationContext* context);

}  // namespace tusk::sql::dialect
