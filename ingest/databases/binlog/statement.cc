#include "ingest/databases/binlog/statement.h"

#include <set>

#include "common/text/ascii.h"
#include "ingest/databases/binlog/tokens.h"

namespace tusk::databases::binlog {
namespace {

using StatementKind = Statement::Kind;

capture::TableName TakeTableName(Tokens& in, std::string_view database) {
  // ".t" is an old way to write "t".
  in.Skip({"."});
  std::string first = in.Take();
  if (in.Skip({"."})) return {.schema = std::move(first), .name = in.Take()};
  return {.schema = std::string(database), .name = std::move(first)};
}

void SkipIfExists(Tokens& in) {
  if (!in.Skip({"IF"})) return;
  in.Skip({"NOT"});
  in.Skip({"EXISTS"});
}

Statement WithAllNames(StatementKind kind, Tokens& in, std::string_view database) {
  std::set<capture::TableName> names;
  while (!in.at_end()) {
    if (in.at_name()) {
      names.insert(TakeTableName(in, database));
    } else {
      in.Take();
    }
  }
  return {.kind = kind, .tables = {names.begin(), names.end()}};
}

bool IsHarmlessAlteration(Tokens& in) {
  if (in.Skip({"ADD"})) return in.At({"INDEX", "KEY", "UNIQUE", "FULLTEXT", "SPATIAL"});
  if (in.Skip({"DROP", "RENAME"})) return in.At({"INDEX", "KEY"});
  if (in.Skip({"COMMENT", "AUTO_INCREMENT", "ALGORITHM", "LOCK", "ENABLE", "DISABLE"})) {
    // Other options may follow without a comma.
    in.Skip({"="});
    in.Take();
    return in.at_end() || in.At({","});
  }
  return false;
}

void NoteRenamedColumn(Tokens in, Statement& statement) {
  if (in.Skip({"CHANGE"})) {
    in.Skip({"COLUMN"});
  } else if (!in.Skip({"RENAME"}) || !in.Skip({"COLUMN"})) {
    return;
  }
  SkipIfExists(in);
  std::string from = in.Take();
  in.Skip({"TO"});
  statement.renamed.push_back({std::move(from), in.Take()});
}

// Returns whether the clause is harmless.
bool ReadAlterClause(Tokens& in, Statement& statement) {
  NoteRenamedColumn(in, statement);
  const std::optional<ColumnEdit> edit = ParseColumnEdit(in);
  if (IsHarmlessAlteration(in)) return true;
  if (!edit) statement.edits.reset();
  if (edit && statement.edits) statement.edits->push_back(*edit);
  return false;
}

// Under IGNORE, a new unique index deletes rows.
Statement ClassifyAlterTable(Tokens& in, std::string_view database, bool has_ignore) {
  SkipIfExists(in);
  Statement statement{.kind = StatementKind::kChangesTables, .tables = {TakeTableName(in, database)}};
  if (in.Skip({"WAIT"})) in.Take();
  in.Skip({"NOWAIT"});
  if (!has_ignore) statement.edits.emplace();
  bool is_harmless = ReadAlterClause(in, statement) && !has_ignore;
  for (int depth = 0; !in.at_end();) {
    if (in.Skip({"TABLE"})) {
      // A partition is exchanged with this table, or converted from or to it.
      statement.tables.push_back(TakeTableName(in, database));
    } else if (depth == 0 && in.Skip({","})) {
      is_harmless = ReadAlterClause(in, statement) && is_harmless;
    } else {
      depth += in.At({"("}) ? 1 : in.At({")"}) ? -1 : 0;
      in.Take();
    }
  }
  if (is_harmless) statement.kind = StatementKind::kChangesCatalog;
  return statement;
}

// The tokens follow CREATE or DROP.
Statement ClassifyDefinition(Tokens& in, std::string_view database, bool is_drop) {
  const bool removes_old = is_drop || (in.Skip({"OR"}) && in.Skip({"REPLACE"}));
  if (in.Skip({"DATABASE", "SCHEMA"}) && removes_old) {
    SkipIfExists(in);
    return {.kind = StatementKind::kDropDatabase, .tables = {{.schema = in.Take()}}};
  }
  if (in.At({"TEMPORARY"})) return {};
  if (!in.Skip({"TABLE", "TABLES"}) || !removes_old) return {.kind = StatementKind::kChangesCatalog};
  SkipIfExists(in);
  if (is_drop) return WithAllNames(StatementKind::kChangesTables, in, database);
  return {.kind = StatementKind::kChangesTables, .tables = {TakeTableName(in, database)}};
}

// The server writes these statements itself, with the id in hexadecimal.
Statement ClassifyXa(Tokens& in) {
  Statement statement{.kind = in.At({"START"})    ? StatementKind::kXaStart
                              : in.At({"END"})    ? StatementKind::kXaEnd
                              : in.At({"COMMIT"}) ? StatementKind::kXaCommit
                                                  : StatementKind::kXaRollback};
  for (in.Take(); !in.at_end();) statement.xid += in.Take();
  return statement;
}

// The tokens follow FOREIGN.
CascadingKey ReadForeignKey(Tokens& in, std::string_view database) {
  CascadingKey key;
  in.Skip({"KEY"});
  while (in.Skip({"(", ","})) key.child_columns.push_back(in.Take());
  in.Skip({")"});
  in.Skip({"REFERENCES"});
  key.parent = TakeTableName(in, database);
  while (in.Skip({"(", ","})) key.columns.push_back(in.Take());
  in.Skip({")"});
  while (in.Skip({"ON"})) {
    const bool is_deletion = text::EqualsIgnoreCase(in.Take(), "DELETE");
    (is_deletion ? key.on_delete : key.on_update) = in.At({"CASCADE", "SET"});
    (is_deletion ? key.deletion_sets_null : key.update_sets_null) = in.At({"SET"});
    in.Skip({"SET", "NO"});
    key.has_plain_updates &= !in.At({"DEFAULT"});
    in.Take();
  }
  return key;
}

// Folds case, and turns each run of bytes beyond ASCII into one.
std::string NameSkeleton(std::string_view name) {
  std::string skeleton;
  for (const char c : name) {
    if ((c & 0x80) == 0) {
      skeleton += text::ToLower(c);
    } else if (!skeleton.ends_with('\x80')) {
      skeleton += '\x80';
    }
  }
  return skeleton;
}

}  // namespace

Statement ClassifyStatement(std::string_view sql, std::string_view database, bool has_backslash_escapes) {
  Tokens in(sql, has_backslash_escapes);
  while (in.Skip({"SET"})) {
    if (!in.At({"STATEMENT"})) return {};
    while (!in.at_end() && !in.Skip({"FOR"})) in.Take();
  }
  if (in.at_end() || in.At({"SAVEPOINT", "RELEASE", "ANALYZE", "OPTIMIZE", "FLUSH", "INSTALL", "UNINSTALL"})) return {};
  if (in.At({"BEGIN"})) return {.kind = StatementKind::kBegin};
  if (in.At({"COMMIT"})) return {.kind = StatementKind::kCommit};
  if (in.Skip({"ROLLBACK"})) return {.kind = in.at_end() ? StatementKind::kRollback : StatementKind::kRollbackToSavepoint};
  if (in.Skip({"XA"})) return ClassifyXa(in);
  if (in.At({"GRANT", "REVOKE"})) return {.kind = StatementKind::kChangesCatalog};
  if (in.Skip({"TRUNCATE"})) {
    in.Skip({"TABLE"});
    return {.kind = StatementKind::kTruncate, .tables = {TakeTableName(in, database)}};
  }
  if (in.Skip({"RENAME", "REPAIR"}))
    return in.At({"USER"}) ? Statement{} : WithAllNames(StatementKind::kChangesTables, in, database);
  if (in.Skip({"CREATE"})) return ClassifyDefinition(in, database, false);
  if (in.Skip({"DROP"})) return ClassifyDefinition(in, database, true);
  if (in.Skip({"ALTER"})) {
    bool has_ignore = false;
    for (; in.At({"ONLINE", "IGNORE"}); in.Take()) has_ignore = has_ignore || in.At({"IGNORE"});
    Statement statement = in.Skip({"TABLE"}) ? ClassifyAlterTable(in, database, has_ignore) : Statement{};
    // The tokens do not translate escapes, and SET STATEMENT may change the SQL mode.
    if (sql.find('\\') != sql.npos || Tokens(sql, has_backslash_escapes).At({"SET"})) statement.edits.reset();
    return statement;
  }
  return WithAllNames(StatementKind::kWrite, in, database);
}

std::vector<CascadingKey> FindCascadingKeys(std::string_view create_table, std::string_view database) {
  std::vector<CascadingKey> keys;
  bool has_plain_updates = true;
  std::set<std::string> child_columns;
  for (Tokens in(create_table, true); !in.at_end();) {
    if (!in.Skip({"FOREIGN"})) {
      has_plain_updates &= !in.At({"GENERATED"});
      in.Take();
      continue;
    }
    const CascadingKey key = ReadForeignKey(in, database);
    if (!key.on_delete && !key.on_update) continue;
    keys.push_back(key);
    for (const std::string& column : key.child_columns) has_plain_updates &= child_columns.insert(column).second;
  }
  for (CascadingKey& key : keys) key.has_plain_updates &= has_plain_updates;
  return keys;
}

bool MayBeSameName(std::string_view a, std::string_view b) { return NameSkeleton(a) == NameSkeleton(b); }

}  // namespace tusk::databases::binlog
