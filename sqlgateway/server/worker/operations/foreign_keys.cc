#include "sqlgateway/server/worker/operations/foreign_keys.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/unique_keys.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/constraints.h"
#include "sqlgateway/server/worker/operations/dependents.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/row_changes.h"
#include "sqlgateway/server/worker/table_parts.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::worker {
namespace {

constexpr std::string_view kInvalidForeignKey = "42830", kForeignKeyViolation = "23503";
// Each level of a cascade is a nested call.
constexpr size_t kMaxCascadeDepth = 200;

// The number of the engine's tables that the statement at hand has made for its cascades, and how deep it is in them.
thread_local size_t cascade_tables = 0, cascade_depth = 0;

std::string CascadeTable(size_t number) { return "temp.main.tusk_cascade_" + std::to_string(number); }

bool ChangesReferringRows(char action) { return action == 'c' || action == 'n' || action == 'd'; }
bool HasAction(const tables::ForeignKey& key) {
  return ChangesReferringRows(key.on_update) || ChangesReferringRows(key.on_delete);
}

// Actions compare the values of the two columns as they are, and must not round a key that they copy.
bool CanFollowKey(const types::Type& referring, const types::Type& referenced, bool copies_values) {
  namespace oid = types::oid;
  const auto is_integer = [](const types::Type& type) {
    return type.Is(oid::kInt2) || type.Is(oid::kInt4) || type.Is(oid::kInt8);
  };
  const auto is_string = [](const types::Type& type) {
    return type.Is(oid::kText) || type.Is(oid::kVarchar) || type.Is(oid::kBpchar);
  };
  if (is_string(referring)) return is_string(referenced);
  if (is_integer(referring)) return is_integer(referenced) || (referenced.Is(oid::kNumeric) && !copies_values);
  return referring.oid == referenced.oid && (!copies_values || referring.modifier == referenced.modifier);
}

struct ActiveKey {
  dialect::Name table;
  tables::ForeignKey key;
};

std::vector<ActiveKey> KeysWithActionsOn(Work& work, const warehouse::Target& target) {
  std::vector<ActiveKey> keys;
  for (const warehouse::DependentTable& other :
       warehouse::TablesReferringTo(work.names, target.relation, target.snapshot->metadata)) {
    for (tables::ForeignKey& key : tables::ForeignKeysOf(other.snapshot->metadata)) {
      if (HasAction(key) && key.referenced_schema == target.relation.schema && key.referenced_table == target.relation.name)
        keys.push_back({{other.relation.schema, other.relation.name}, std::move(key)});
    }
  }
  return keys;
}

// Only a table with kReferencedProperty looks for the keys that refer to it.
Status MarkAsReferenced(Work& work, const catalog::Relation& relation, const tables::Metadata& metadata,
                        const tables::ForeignKey& key) {
  if (HasAction(key) && warehouse::HasAttachedPartitions(metadata))
    return Refuse(sqlstate::kNotSupported,
                  "CASCADE, SET NULL and SET DEFAULT are not supported for a referenced table with attached partitions");
  if (!RequireOwner(work, relation).ok()) {
    if (!HasAction(key)) return OkStatus();
    return Refuse(sqlstate::kNoPermission, "must be owner of table " + relation.name,
                  "A foreign key with CASCADE, SET NULL or SET DEFAULT changes what statements on the referenced table do.");
  }
  return EditTable(work, {relation.schema, relation.name}, "ALTER TABLE", [](tables::Metadata* edited) {
    edited->configuration[warehouse::kReferencedProperty] = "true";
    return OkStatus();
  });
}

Result<std::string> KeepInTable(Work& work, const std::string& query) {
  const std::string table = CascadeTable(cascade_tables++);
  TUSK_TRY(warehouse::ReadAllRows(work, "CREATE OR REPLACE TEMP TABLE " + table + " AS " + query).status());
  return table;
}

// The keys that have gone from the referenced table, in the columns old_N, and with an update what they have become, in new_N.
struct VanishedKeys {
  const ActiveKey* referring = nullptr;
  bool is_update = false;
  std::string table{};
};

std::string QueryOfVanishedKeys(Work& work, const warehouse::Target& target, const std::string& changes,
                                const VanishedKeys& vanished) {
  const std::vector<std::string>& columns = vanished.referring->key.referenced_columns;
  std::string list, differs;
  for (size_t i = 0; i < columns.size(); ++i) {
    const Sql column = SqlName(columns[i]);
    const std::string number = std::to_string(i);
    const std::string before = warehouse::ComparedColumn(target.snapshot->metadata, columns[i], FormatSql("old.{}", column)),
                      after = warehouse::ComparedColumn(target.snapshot->metadata, columns[i], FormatSql("new.{}", column));
    list += (i == 0 ? "" : ", ") + before + " AS old_" + number;
    if (vanished.is_update) list += ", " + after + " AS new_" + number;
    // As in PostgreSQL, a key has changed even if the new value is equal and only looks different.
    differs += (i == 0 ? "CAST(" : " OR CAST(") + before + " AS VARCHAR) IS DISTINCT FROM CAST(" + after + " AS VARCHAR)";
  }
  return "SELECT " + list + " FROM " + warehouse::RowSource(work, target) + " AS old JOIN " + changes + " AS new ON " +
         warehouse::IsChangeOfOldRow(target) + " WHERE new." + warehouse::ChangeColumnsOf(target).kind +
         (vanished.is_update ? " = 'u' AND (" + differs + ")" : " = 'd'");
}

Status ChangeReferringRows(Work& work, const tables::Metadata& referenced, const VanishedKeys& vanished) {
  const auto& [table, key] = *vanished.referring;
  const char action = vanished.is_update ? key.on_update : key.on_delete;
  const bool deletes = action == 'c' && !vanished.is_update;
  TUSK_ASSIGN(const warehouse::Target target,
              warehouse::OpenForWrite(work, table, deletes ? catalog::privilege::kDelete : catalog::privilege::kUpdate));
  dialect::Update update{.table = table, .alias = "referring", .from = vanished.table + " AS vanished"};
  for (size_t i = 0; i < key.columns.size(); ++i) {
    const std::string number = std::to_string(i);
    // The comparison is that of the referenced column's type.
    const std::string own =
        warehouse::ComparedColumn(target.snapshot->metadata, key.columns[i], FormatSql("referring.{}", SqlName(key.columns[i])));
    update.where += (i == 0 ? "" : " AND ") + warehouse::ComparedColumn(referenced, key.referenced_columns[i], own) +
                    " = vanished.old_" + number;
    TUSK_ASSIGN(const size_t column, warehouse::ColumnNumber(target.snapshot->metadata, table.name, key.columns[i]));
    update.assignments.push_back({key.columns[i], action == 'c'   ? "vanished.new_" + number
                                                  : action == 'd' ? warehouse::DefaultOf(target.snapshot->metadata.fields[column])
                                                                  : "NULL"});
  }
  if (!deletes) return Run(work, update).status();
  return Run(work, dialect::Delete{.table = table, .alias = update.alias, .using_tables = update.from, .where = update.where})
      .status();
}

}  // namespace

Status AddForeignKey(Work& work, const dialect::ForeignKeyConstraint& key, const dialect::Name& table,
                     tables::Metadata* metadata) {
  std::optional<catalog::Relation> other;
  tables::Metadata referenced = *metadata;
  if (key.table.name != table.name || (!key.table.schema.empty() && key.table.schema != table.schema)) {
    TUSK_ASSIGN(other, work.names.GetTable(key.table));
    TUSK_ASSIGN(const auto snapshot, work.names.SnapshotEvenUnreadable(*other));
    if (!RequireOwner(work, *other).ok()) TUSK_TRY(work.names.Described(*other).status());
    referenced = snapshot->metadata;
  }
  const dialect::Name name = other ? dialect::Name{other->schema, other->name} : table;
  tables::ForeignKey stored{key.name,      key.columns,   name.schema,    name.name,      key.referenced_columns,
                            key.on_update, key.on_delete, key.match_full, key.deferrable, key.initially_deferred};
  if (HasAction(stored) && (name.schema == catalog::kTemporary) != (table.schema == catalog::kTemporary))
    return Refuse(sqlstate::kInvalidTableDefinition, "a foreign key cannot connect a temporary table and a permanent table");
  for (const tables::Index& index : tables::IndexesOf(referenced)) {
    if (index.kind != tables::Index::Kind::kPrimaryKey || !key.referenced_columns.empty()) continue;
    for (const tables::IndexElement& element : index.elements) stored.referenced_columns.push_back(element.column);
  }
  if (stored.referenced_columns.empty())
    return Refuse(sqlstate::kUndefinedObject, "there is no primary key for referenced table \"" + name.name + "\"");
  if (stored.columns.size() != stored.referenced_columns.size())
    return Refuse(kInvalidForeignKey, "number of referencing and referenced columns for foreign key disagree");
  std::string stem = table.name;
  for (size_t i = 0; i < stored.columns.size(); ++i) {
    TUSK_ASSIGN(const size_t own, warehouse::ColumnNumber(*metadata, table.name, stored.columns[i]));
    TUSK_ASSIGN(const size_t theirs, warehouse::ColumnNumber(referenced, name.name, stored.referenced_columns[i]));
    const std::vector<types::Field> pair{{"a", warehouse::ColumnType(metadata->fields[own])},
                                         {"b", warehouse::ColumnType(referenced.fields[theirs])}};
    if (HasAction(stored) && !TranslateCondition(work, "a = b", pair).ok())
      return Refuse(sqlstate::kDatatypeMismatch, "key columns \"" + stored.columns[i] + "\" and \"" +
                                                     stored.referenced_columns[i] + "\" are of incompatible types");
    if (HasAction(stored) && !CanFollowKey(pair[0].type, pair[1].type, stored.on_update == 'c'))
      return Refuse(sqlstate::kNotSupported,
                    "CASCADE, SET NULL and SET DEFAULT are not supported between the types " +
                        types::DisplayName(pair[0].type, true) + " and " + types::DisplayName(pair[1].type, true),
                    "Give column \"" + stored.columns[i] + "\" the type of the column that it refers to.");
    stem += "_" + stored.columns[i];
  }
  TUSK_ASSIGN(stored.name, NameForConstraint(*metadata, table.name, key.name, stem + "_fkey"));
  tables::PutForeignKey(stored, metadata);
  work.notices.push_back({"01000", "foreign key \"" + stored.name + "\" is recorded, but rows are not checked against it"});
  if (other) return MarkAsReferenced(work, *other, referenced, stored);
  metadata->configuration[warehouse::kReferencedProperty] = "true";
  return OkStatus();
}

Status ValidateConstraint(Work& work, const warehouse::Target& table, const tables::Metadata& metadata, const std::string& name) {
  if (!HasConstraint(metadata, name)) return NoConstraint(table.relation.name, name);
  for (const tables::ForeignKey& key : tables::ForeignKeysOf(metadata)) {
    if (key.name != name) continue;
    std::string has_key, matches;
    for (size_t i = 0; i < key.columns.size(); ++i) {
      const std::string column = FormatSql("referring.{}", dialect::ShortSqlName(key.columns[i]));
      has_key += (i == 0 ? "" : key.match_full ? " OR " : " AND ") + column + " IS NOT NULL";
      matches += (i == 0 ? "" : " AND ") +
                 FormatSql("{} = referenced.{}", RawSql(column), dialect::ShortSqlName(key.referenced_columns[i]));
    }
    TUSK_ASSIGN(
        const analyzer::Analyzed query,
        warehouse::AnalyzeText(work, "SELECT 1 FROM " + warehouse::QualifiedName({table.relation.schema, table.relation.name}) +
                                         " AS referring WHERE (" + has_key + ") AND NOT EXISTS (SELECT 1 FROM " +
                                         warehouse::QualifiedName({key.referenced_schema, key.referenced_table}) +
                                         " AS referenced WHERE " + matches + ") LIMIT 1"));
    TUSK_ASSIGN(const auto orphans, warehouse::ReadAllRows(work, std::get<dialect::Query>(query.statement.body).sql));
    if (!orphans.empty())
      return Refuse(kForeignKeyViolation,
                    "a row of table \"" + table.relation.name + "\" violates foreign key constraint \"" + name + "\"");
  }
  return OkStatus();
}

bool HasReferentialActions(Work& work, const warehouse::Target& table) { return !KeysWithActionsOn(work, table).empty(); }

Status CarryOutReferentialActions(Work& work, const warehouse::Target& target, const std::string& changes) {
  const std::vector<ActiveKey> keys = KeysWithActionsOn(work, target);
  // All keys are collected first, because each cascade has changes of its own.
  std::vector<VanishedKeys> all;
  for (const ActiveKey& referring : keys) {
    for (const bool is_update : {false, true}) {
      if (!ChangesReferringRows(is_update ? referring.key.on_update : referring.key.on_delete)) continue;
      VanishedKeys vanished{&referring, is_update};
      TUSK_ASSIGN(vanished.table, KeepInTable(work, QueryOfVanishedKeys(work, target, changes, vanished)));
      TUSK_ASSIGN(const auto any, warehouse::ReadAllRows(work, "SELECT 1 FROM " + vanished.table + " LIMIT 1"));
      if (!any.empty()) all.push_back(std::move(vanished));
    }
  }
  if (all.empty()) return OkStatus();
  const std::string action = "the action of foreign key \"" + all.front().referring->key.name + "\"";
  // Such a statement goes on seeing the tables as they were, so a cascade could bring back rows that it has changed.
  if (work.step != nullptr) {
    return Refuse(sqlstate::kNotSupported,
                  action + " is not supported in a WITH query that changes data, or below a table with attached partitions",
                  "Change each table with a statement of its own.");
  }
  if (cascade_depth == kMaxCascadeDepth)
    return Refuse(sqlstate::kTooComplex, action + " cascades through more than " + std::to_string(kMaxCascadeDepth) + " levels");
  // RETURNING reads the statement's own changes afterwards.
  const bool is_outermost = cascade_depth == 0;
  TUSK_ASSIGN(const std::string saved, is_outermost&& changes.find(kChanges) != changes.npos
                                           ? KeepInTable(work, "SELECT * FROM " + changes)
                                           : std::string());
  // The keys are in this worker alone.
  work.stages = nullptr;
  Status changed;
  ++cascade_depth;
  for (size_t i = 0; i < all.size() && changed.ok(); ++i) changed = ChangeReferringRows(work, target.snapshot->metadata, all[i]);
  --cascade_depth;
  if (!changed.ok() || saved.empty()) return changed;
  return warehouse::ReadAllRows(work, "CREATE OR REPLACE TEMP TABLE " + std::string(kChanges) + " AS SELECT * FROM " + saved)
      .status();
}

void ForgetReferentialActions(engine::Engine& engine) {
  cascade_depth = 0;
  while (cascade_tables > 0) (void)engine.Execute("DROP TABLE IF EXISTS " + CascadeTable(--cascade_tables));
}

}  // namespace tusk::sql::worker
