// Translates indexes, foreign keys and LOCK TABLE. Errors, thread: as in statements.h.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "sqlgateway/language/dialect/object_statements.h"
#include "sqlgateway/language/dialect/statements.h"

namespace tusk::sql::dialect {

template <class Object>
TranslatedStatement ObjectStatementOf(std::string tag, Object body) {
  return {std::move(tag), std::make_shared<const ObjectStatement>(ObjectStatement{std::move(body)})};
}

TranslatedStatement CreateIndexStatement(const PgQuery__IndexStmt& statement, TranslationContext* context);
TranslatedStatement LockStatement(const PgQuery__LockStmt& statement, TranslationContext* context);
ForeignKeyConstraint ForeignKeyOf(const PgQuery__Constraint& constraint, TranslationContext* context);

}  // namespace tusk::sql::dialect
