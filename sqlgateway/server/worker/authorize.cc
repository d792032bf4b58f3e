#include "sqlgateway/server/worker/authorize.h"

#include <algorithm>
#include <set>
#include <vector>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/privileges/column_grants.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/server/worker/operations/conflict_keys.h"
#include "sqlgateway/server/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

namespace privilege = catalog::privilege;

// Stands for the columns that the user may not read, so that `*` shows in the result.
constexpr std::string_view kUnreadableColumns = "tusk_unreadable_columns";

// The expressions of a statement that can see the rows of its target.
struct TargetReads {
  std::string with{};
  // The names under which the expressions see such rows.
  std::vector<std::string> aliases{};
  std::string other_tables{};
  std::vector<std::string> expressions{};
  std::string returning{};

  void Add(const std::string& expression) {
    if (!expression.empty()) expressions.push_back(expression);
  }
  void Add(const std::vector<dialect::Assignment>& assignments) {
    for (const dialect::Assignment& assignment : assignments) Add(assignment.sql);
  }
};

template <class Statement>
std::string TargetAlias(const Statement& statement) {
  return statement.alias.empty() ? statement.table.name : statement.alias;
}

// Whether the text has `alias` or `alias.*` as a value.
bool MentionsWholeRow(const std::string& sql, const std::string& alias) {
  dialect::Scanner scanner(sql);
  std::vector<std::string> words;
  for (dialect::Token token = scanner.Next(); token.kind != dialect::Token::Kind::kEnd; token = scanner.Next())
    words.emplace_back(scanner.TextOf(token));
  words.resize(words.size() + 2);
  const std::string quoted = text::QuoteSqlName(alias);
  for (size_t i = 0; i + 2 < words.size(); ++i) {
    if (!text::EqualsIgnoreCase(words[i], alias) && !text::EqualsIgnoreCase(words[i], quoted)) continue;
    if (words[i + 1] != "." || words[i + 2].starts_with('*')) return true;
  }
  return false;
}

// Binds the expressions against a table that has only the readable columns: they read another column if that fails.
Status RequireReadable(Work& work, const warehouse::Target& target, const TargetReads& reads) {
  if (reads.expressions.empty() && reads.returning.empty()) return OkStatus();
  const warehouse::Securable table = work.names.access().Of(target.relation);
  TUSK_ASSIGN(const bool reads_all, work.names.access().Holds(table, work.state.user, privilege::kSelect));
  if (reads_all) return OkStatus();
  const std::set<std::string> granted = warehouse::ColumnsFor(work.state.user, target.snapshot->metadata);
  if (granted.size() == target.snapshot->metadata.fields.size()) return OkStatus();
  std::string rows = "(SELECT NULL AS " + std::string(kUnreadableColumns);
  for (const tables::Field& field : target.snapshot->metadata.fields) {
    if (!granted.contains(field.name)) continue;
    const std::string shown = warehouse::ShownType(field);
    rows += FormatSql(", CAST(NULL AS {}) AS {}", RawSql(shown.empty() ? engine::EngineType(field.type) : shown),
                      SqlName(field.name));
  }
  rows += ") AS ";
  const auto bind = [&](const std::string& with, const std::string& list, const std::string& from) -> Status {
    if (std::ranges::any_of(reads.aliases, [&](const std::string& alias) { return MentionsWholeRow(list, alias); }))
      return warehouse::PermissionDenied(table);
    const auto described = work.engine.Describe(with + " SELECT " + list + " FROM " + from);
    if (!described.ok())
      return FromStatus(described.status()).code == sqlstate::kUndefinedColumn ? warehouse::PermissionDenied(table)
                                                                               : described.status();
    const auto is_unreadable = [](const engine::Column& column) { return column.name == kUnreadableColumns; };
    return std::ranges::any_of(described->columns, is_unreadable) ? warehouse::PermissionDenied(table) : OkStatus();
  };
  if (!reads.returning.empty()) TUSK_TRY(bind("", reads.returning, rows + text::QuoteSqlName(reads.aliases.front())));
  if (reads.expressions.empty()) return OkStatus();
  std::string list, from;
  for (const std::string& expression : reads.expressions) list += (list.empty() ? "(" : ", (") + expression + ")";
  for (const std::string& alias : reads.aliases) from += (from.empty() ? "" : ", ") + rows + text::QuoteSqlName(alias);
  return bind(reads.with, list, reads.other_tables.empty() ? from : from + ", " + reads.other_tables);
}

Status RefuseOnPartitions(const warehouse::Target& target, const std::string& what) {
  if (!warehouse::HasAttachedPartitions(target.snapshot->metadata)) return OkStatus();
  return Refuse(sqlstate::kNotSupported, what + " is not supported on a table with attached partitions",
                "Change the partition itself.");
}

}  // namespace

Result<warehouse::Target> OpenForChange(Work& work, const dialect::Insert& insert) {
  const bool updates = insert.conflict && insert.conflict->update;
  TUSK_ASSIGN(warehouse::Target target,
              warehouse::OpenForWrite(work, insert.table, privilege::kInsert | (updates ? privilege::kUpdate : 0)));
  TargetReads reads{.aliases = {TargetAlias(insert)}, .returning = insert.returning};
  if (insert.conflict) {
    TUSK_TRY(RefuseOnPartitions(target, "ON CONFLICT"));
    reads.aliases.emplace_back("excluded");
    reads.Add(insert.conflict->assignments);
    reads.Add(insert.conflict->where);
    const std::vector<std::string> key = insert.conflict->constraint.empty()
                                             ? insert.conflict->columns
                                             : NotedKeys(target.snapshot->metadata)[insert.conflict->constraint];
    for (const std::string& column : key) reads.Add(FormatSql("excluded.{}", SqlName(column)));
    std::vector<std::string> expressions = insert.conflict->expressions;
    if (!insert.conflict->predicate.empty()) expressions.push_back(insert.conflict->predicate);
    for (const std::string& text : expressions) {
      TUSK_ASSIGN(const std::string sql, ExpressionOfIndex(work, target.snapshot->metadata, text, "excluded"));
      reads.Add(sql);
    }
  }
  TUSK_TRY(RequireReadable(work, target, reads));
  return target;
}

Result<warehouse::Target> OpenForChange(Work& work, const dialect::Update& update) {
  TUSK_ASSIGN(warehouse::Target target, warehouse::OpenForWrite(work, update.table, privilege::kUpdate));
  TargetReads reads{update.with, {TargetAlias(update)}, update.from, {}, update.returning};
  reads.Add(update.assignments);
  reads.Add(update.where);
  TUSK_TRY(RequireReadable(work, target, reads));
  return target;
}

Result<warehouse::Target> OpenForChange(Work& work, const dialect::Delete& erase) {
  TUSK_ASSIGN(warehouse::Target target, warehouse::OpenForWrite(work, erase.table, privilege::kDelete));
  TargetReads reads{erase.with, {TargetAlias(erase)}, erase.using_tables, {}, erase.returning};
  reads.Add(erase.where);
  TUSK_TRY(RequireReadable(work, target, reads));
  return target;
}

Result<warehouse::Target> OpenForChange(Work& work, const dialect::Merge& merge) {
  using Kind = dialect::MergeAction::Kind;
  catalog::Privileges needed = 0;
  TargetReads reads{merge.with, {TargetAlias(merge)}, merge.source, {merge.condition}};
  for (const dialect::MergeAction& action : merge.actions) {
    if (action.kind == Kind::kInsert) needed |= privilege::kInsert;
    if (action.kind == Kind::kUpdate) needed |= privilege::kUpdate;
    if (action.kind == Kind::kDelete) needed |= privilege::kDelete;
    if (!action.matched) continue;
    reads.Add(action.condition);
    reads.Add(action.assignments);
  }
  TUSK_ASSIGN(warehouse::Target target, warehouse::OpenForWrite(work, merge.table, needed));
  TUSK_TRY(RefuseOnPartitions(target, "MERGE"));
  TUSK_TRY(RequireReadable(work, target, reads));
  return target;
}

Result<warehouse::Target> OpenAsOwner(Work& work, const dialect::Name& name) {
  TUSK_ASSIGN(const catalog::Relation table, work.names.GetTable(name));
  TUSK_TRY(RequireOwner(work, table));
  if (table.definition) {
    // A second name for a table on which privileges have been granted does not make its creator an owner.
    warehouse::AccessControl& access = work.names.access();
    TUSK_ASSIGN(const catalog::AccessList list, access.ListOn(access.Of(table), work.state.user));
    if (list.keeps_owner) TUSK_TRY(access.RequireOwner(access.Of(table), work.state.user));
  }
  return warehouse::OpenForWrite(work, name, 0);
}

Status KeepOwnTables(Work& work, std::vector<dialect::Name>* names) {
  std::vector<dialect::Name> kept;
  for (const dialect::Name& name : *names) {
    // VACUUM itself reports a name that is no table.
    if (const auto table = work.names.GetTable(name); table.ok()) {
      const Status as_owner = RequireOwner(work, *table);
      if (!as_owner.ok() && FromStatus(as_owner).code == sqlstate::kNoPermission) {
        work.notices.push_back({"01000", "skipping \"" + name.name + "\": only its owner or a superuser can vacuum it"});
        continue;
      }
      TUSK_TRY(as_owner);
      TUSK_TRY(work.names.access().PrepareForWriter(*table, work.state.user));
    }
    kept.push_back(name);
  }
  *names = std::move(kept);
  return OkStatus();
}

Status RequireOwner(Work& work, const catalog::Relation& relation) {
  return work.names.access().RequireOwner(relation, work.state.user);
}

Status RequireSchemaOwner(Work& work, const std::string& schema) {
  TUSK_ASSIGN(const bool exists, work.names.SchemaExists(schema));
  if (!exists) return Refuse(sqlstate::kUndefinedSchema, "schema \"" + schema + "\" does not exist");
  return work.names.access().RequireOwner(work.names.access().OfSchema(schema), work.state.user);
}

Status RequireCreate(Work& work, const std::string& schema) {
  return work.names.access().Require(work.names.access().OfSchema(schema), work.state.user, privilege::kCreate);
}

Status RequireMayDrop(Work& work, const catalog::Relation& relation) {
  const Status as_owner = RequireOwner(work, relation);
  if (!as_owner.ok()) return RequireSchemaOwner(work, relation.schema).ok() ? OkStatus() : as_owner;
  const Status in_schema = RequireCreate(work, relation.schema);
  if (in_schema.ok() || FromStatus(in_schema).code != sqlstate::kNoPermission) return in_schema;
  return Refuse(sqlstate::kNoPermission, FromStatus(in_schema).message,
                "Dropping a relation needs CREATE on its schema. The owner of the schema can grant that, or drop it.");
}

}  // namespace tusk::sql::worker
