// The statements that undo a change:
//   UNDROP {TABLE | VIEW | MATERIALIZED VIEW | SEQUENCE | SCHEMA} name
//   RESTORE [TABLE] name {[TO] VERSION AS OF number | [TO] TIMESTAMP AS OF 'time' | FROM 'directory'}
//   RESTORE SCHEMA name FROM 'directory' [ORIGINALLY name]
//   PURGE DROPPED
// Like OPTIMIZE, each is respelled as a VACUUM with a special option, and becomes a Maintain.
//
// Thread: any.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/language/dialect/optimize_syntax.h"

namespace tusk::sql::dialect {

struct Undo {
  enum class Kind { kUndrop, kRestoreVersion, kRestoreTime, kRestoreDirectory, kRestoreSchema, kPurge };
  Kind kind = Kind::kUndrop;
  Name name{};
  // The kind of object in lower case, the version, the time or the directory.
  std::string argument{};
  // The name after ORIGINALLY, and otherwise `name`.
  Name original{};
};

// Adds its edits to those that there are, and keeps their order.
void RespellUndo(std::string_view text, std::vector<TextEdit>* edits);
// Return nothing for another VACUUM.
std::optional<TranslatedStatement> UndoStatement(const PgQuery__VacuumStmt& statement, TranslationContext* context);
std::optional<Undo> UndoOf(const Maintain& maintain);

}  // namespace tusk::sql::dialect
