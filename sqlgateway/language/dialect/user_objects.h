// Translates the statements about enum types, domains and SQL functions. Errors, thread: as in statements.h.
#pragma once

#include "sqlgateway/language/dialect/object_statements.h"
#include "sqlgateway/language/dialect/statements.h"

namespace tusk::sql::dialect {

TranslatedStatement CreateEnumStatement(const PgQuery__CreateEnumStmt& statement);
TranslatedStatement AlterEnumStatement(const PgQuery__AlterEnumStmt& statement, TranslationContext* context);
TranslatedStatement CreateDomainStatement(const PgQuery__CreateDomainStmt& statement, TranslationContext* context);
TranslatedStatement AlterDomainStatement(const PgQuery__AlterDomainStmt& statement, TranslationContext* context);
TranslatedStatement CreateFunctionStatement(const PgQuery__CreateFunctionStmt& statement, TranslationContext* context);

// Reads the name of an object in any of the forms that the grammar has for it.
ObjectName ObjectNameOf(const Node* node);

}  // namespace tusk::sql::dialect
