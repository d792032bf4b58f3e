#include "sqlgateway/server/worker/operations/partitions.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/partitions.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/dependents.h"
#include "sqlgateway/server/worker/operations/foreign_keys.h"
#include "sqlgateway/server/worker/operations/indexes.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/time_literals.h"
#include "sqlgateway/server/worker/operations/user_objects.h"
#include "sqlgateway/server/worker/table_parts.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::worker {
namespace {

constexpr std::string_view kInvalidObjectDefinition = "42P17";

bool IsUnbounded(const std::string& value) { return value == "MINVALUE" || value == "MAXVALUE"; }

// The first partition turns a table that makes directories for its values into one that has no rows of its own.
Status PrepareForPartitions(Work& work, const warehouse::Target& table, tables::Metadata* metadata) {
  if (warehouse::HasAttachedPartitions(*metadata)) return OkStatus();
  const std::string name = "table \"" + table.relation.name + "\"";
  if (metadata->partition_columns.empty()) return Refuse(kInvalidObjectDefinition, name + " is not partitioned");
  const auto refuse = [&name](const std::string& why) {
    return Refuse(sqlstate::kNotSupported, "cannot attach a partition to " + name + ", " + why);
  };
  if (metadata->partition_columns.size() > 1) return refuse("whose partition key has several columns");
  if (!table.snapshot->files.empty()) return refuse("which has rows in partitions that were created automatically");
  if (warehouse::PartitionParentOf(*metadata)) return refuse("which is a partition itself");
  if (HasReferentialActions(work, table)) return refuse("to which a foreign key with CASCADE, SET NULL or SET DEFAULT refers");
  UseAttachedPartitions(metadata);
  return OkStatus();
}

// Bounds are stored as literals whose meaning depends on no setting.
Status ReplaceByLiteral(Work& work, const types::Type& type, std::string* value) {
  if (value->empty() || IsUnbounded(*value)) return OkStatus();
  TUSK_ASSIGN(const StoredExpression expression, TranslateExpression(work, *value, {}, type));
  TUSK_ASSIGN(*value, LiteralOfConstant(work, expression.sql, types::TypeText(type)));
  return OkStatus();
}

Result<bool> IsBelow(Work& work, const types::Type& type, const std::string& low, const std::string& high) {
  if (IsUnbounded(low) || IsUnbounded(high)) return low != "MAXVALUE" && high != "MINVALUE";
  const std::string cast = "::" + StoredTypeName(type);
  TUSK_ASSIGN(const StoredExpression less, TranslateCondition(work, low + cast + " < " + high + cast, {}));
  TUSK_ASSIGN(const std::string answer, LiteralOfConstant(work, less.sql, "bool"));
  return answer == "'t'";
}

Result<bool> Overlap(Work& work, const types::Type& type, const dialect::PartitionBound& a, const dialect::PartitionBound& b) {
  if (a.IsDefault() || b.IsDefault()) return a.IsDefault() && b.IsDefault();
  if (!a.listed.empty()) return std::ranges::find_first_of(a.listed, b.listed) != a.listed.end();
  TUSK_ASSIGN(const bool begins_before_end, IsBelow(work, type, a.from, b.to));
  return begins_before_end ? IsBelow(work, type, b.from, a.to) : false;
}

Result<dialect::PartitionBound> CheckedBound(Work& work, const tables::Metadata& metadata, const std::string& partition,
                                             dialect::PartitionBound bound) {
  const bool is_range = metadata.configuration.at(warehouse::kPartitionKeyProperty).starts_with("RANGE");
  if (is_range ? !bound.listed.empty() : !bound.from.empty())
    return Refuse(sqlstate::kInvalidTableDefinition,
                  std::string("invalid bound specification for a ") + (is_range ? "range" : "list") + " partition");
  TUSK_ASSIGN(const types::Field key, warehouse::PartitionKeyOf(work, metadata));
  for (std::string& value : bound.listed) TUSK_TRY(ReplaceByLiteral(work, key.type, &value));
  for (std::string* value : {&bound.from, &bound.to}) {
    TUSK_TRY(ReplaceByLiteral(work, key.type, value));
    if (*value == "NULL") return Refuse(kInvalidObjectDefinition, "cannot specify NULL in range bound");
  }
  TUSK_ASSIGN(const bool has_values, bound.from.empty() ? true : IsBelow(work, key.type, bound.from, bound.to));
  if (!has_values) return Refuse(kInvalidObjectDefinition, "empty range bound specified for partition \"" + partition + "\"");
  for (const warehouse::AttachedPartition& other : warehouse::AttachedPartitionsOf(metadata)) {
    TUSK_ASSIGN(const bool overlaps, Overlap(work, key.type, bound, other.bound));
    if (overlaps)
      return Refuse(kInvalidObjectDefinition,
                    "partition \"" + partition + "\" would overlap partition \"" + other.table.name + "\"");
  }
  return bound;
}

Status CheckSameColumns(const tables::Metadata& table, const warehouse::Target& partition) {
  const std::vector<tables::Field>& fields = partition.snapshot->metadata.fields;
  const auto mismatch = [&partition](const std::string& what) {
    return Refuse(sqlstate::kDatatypeMismatch, "child table \"" + partition.relation.name + "\" " + what);
  };
  for (const tables::Field& field : table.fields) {
    const auto same = std::ranges::find(fields, field.name, &tables::Field::name);
    if (same == fields.end()) return mismatch("is missing column \"" + field.name + "\"");
    if (types::TypeText(warehouse::ColumnType(*same)) != types::TypeText(warehouse::ColumnType(field)) ||
        warehouse::UserTypeOf(*same) != warehouse::UserTypeOf(field))
      return mismatch("has different type for column \"" + field.name + "\"");
    if (same->nullable && !field.nullable) return mismatch("must have column \"" + field.name + "\" marked NOT NULL");
  }
  for (const warehouse::Check& check : warehouse::ChecksOf(table)) {
    const auto is_same = [&check](const warehouse::Check& other) { return other.name == check.name && other.sql == check.sql; };
    if (std::ranges::none_of(warehouse::ChecksOf(partition.snapshot->metadata), is_same))
      return mismatch("is missing constraint \"" + check.name + "\"");
  }
  return fields.size() == table.fields.size() ? OkStatus() : mismatch("has a column that its parent lacks");
}

// A key that includes the partition key holds for the whole table if it holds for each partition.
Status CopyKeys(Work& work, const tables::Metadata& table, const std::string& partition, tables::Metadata* metadata) {
  TUSK_ASSIGN(const types::Field column, warehouse::PartitionKeyOf(work, table));
  for (tables::Index key : tables::IndexesOf(table)) {
    if (!key.IsUnique()) continue;
    if (key.enforced && std::ranges::count(key.elements, column.name, &tables::IndexElement::column) == 0)
      return Refuse(sqlstate::kNotSupported, "unique constraint on partitioned table must include all partitioning columns");
    const std::vector<tables::Index> own = tables::IndexesOf(*metadata);
    const auto same = std::ranges::find_if(own, [&key](const tables::Index& other) {
      return other.IsUnique() && other.elements == key.elements && other.IsOnColumns();
    });
    const bool is_enforced = key.enforced;
    if (same != own.end()) {
      key = *same;
    } else {
      if (std::ranges::count(own, tables::Index::Kind::kPrimaryKey, &tables::Index::kind) > 0 && key.IsConstraint())
        key.kind = tables::Index::Kind::kUniqueConstraint;
      key.name = FreeIndexName(*metadata, partition, key);
    }
    key.enforced |= is_enforced;
    tables::PutIndex(key, metadata);
  }
  return OkStatus();
}

Status VerifyRowsOf(Work& work, const tables::Metadata& table, const dialect::Name& name) {
  TUSK_ASSIGN(const warehouse::Target partition, warehouse::OpenTarget(work, name));
  if (!partition.snapshot->files.empty()) {
    TUSK_ASSIGN(const std::string condition, warehouse::PartitionCondition(work, table, name));
    TUSK_ASSIGN(const auto outside, warehouse::ReadAllRows(work, "SELECT 1 FROM " + warehouse::RowSource(work, partition) +
                                                                     " WHERE NOT " + condition + " LIMIT 1"));
    if (!outside.empty())
      return Refuse(sqlstate::kCheck, "partition constraint of relation \"" + name.name + "\" is violated by some row");
  }
  // Rows that others add meanwhile have not been looked at.
  warehouse::TableChange& change = work.transaction.Change(name.schema, name.name, partition.relation.folder, partition.snapshot);
  change.depends_on_all_rows = true;
  change.operation = "ALTER TABLE";
  return OkStatus();
}

template <class Change>
Result<Outcome> ChangeEachPartition(Work& work, const warehouse::Target& table, Change change, const std::string& tag) {
  if (!change.returning.empty())
    return Refuse(sqlstate::kNotSupported, tag + " with RETURNING is not supported on a table with attached partitions",
                  "Change the partition itself.");
  const std::vector<warehouse::AttachedPartition> partitions = warehouse::AttachedPartitionsOf(table.snapshot->metadata);
  // From here on, the statement is like one with several steps.
  static const dialect::Step kOnlyStep;
  if (work.step == nullptr) work.step = &kOnlyStep;
  for (const warehouse::AttachedPartition& partition : partitions)
    TUSK_TRY(warehouse::OpenTarget(work, partition.table).status());
  work.names.KeepSnapshots();
  if (change.alias.empty()) change.alias = change.table.name;
  Outcome all{tag, nullptr, true};
  for (const warehouse::AttachedPartition& partition : partitions) {
    change.table = partition.table;
    TUSK_ASSIGN(const warehouse::Target each, warehouse::OpenTarget(work, partition.table));
    if (warehouse::HasAttachedPartitions(each.snapshot->metadata))
      return Refuse(sqlstate::kDataCorrupted, "partition \"" + partition.table.name + "\" has attached partitions itself");
    TUSK_ASSIGN(const Outcome one, Run(work, change));
    all.count += one.count;
  }
  return all;
}

}  // namespace

void UseAttachedPartitions(tables::Metadata* metadata) {
  const std::string strategy = metadata->configuration.erase(kRangeProperty) > 0 ? "RANGE" : "LIST";
  metadata->configuration[warehouse::kPartitionKeyProperty] =
      FormatSql("{} ({})", RawSql(strategy), dialect::ShortSqlName(metadata->partition_columns.at(0)));
  metadata->partition_columns.clear();
}

Status AttachPartition(Work& work, const dialect::Name& table_name, const dialect::Name& partition_name,
                       const dialect::PartitionBound& written) {
  TUSK_ASSIGN(const warehouse::Target table, OpenAsOwner(work, table_name));
  TUSK_ASSIGN(const warehouse::Target partition, OpenAsOwner(work, partition_name));
  const dialect::Name parent{table.relation.schema, table.relation.name},
      child{partition.relation.schema, partition.relation.name};
  tables::Metadata metadata = table.snapshot->metadata;
  TUSK_TRY(PrepareForPartitions(work, table, &metadata));
  if (parent == child) return Refuse(sqlstate::kDuplicateTable, "circular inheritance not allowed");
  if ((parent.schema == catalog::kTemporary) != (child.schema == catalog::kTemporary))
    return Refuse(sqlstate::kWrongObjectType, "a table and its partitions must all be temporary, or all be permanent");
  if (const std::string why = warehouse::WhyOnlySqlWrites(partition.snapshot->metadata); !why.empty())
    return Refuse(sqlstate::kWrongObjectType, "cannot attach \"" + child.name + "\", which " + why);
  TUSK_TRY(CheckSameColumns(metadata, partition));
  TUSK_ASSIGN(const dialect::PartitionBound bound, CheckedBound(work, metadata, child.name, written));
  std::vector<warehouse::AttachedPartition> partitions = warehouse::AttachedPartitionsOf(metadata);
  partitions.push_back({child, bound});
  warehouse::SetAttachedPartitions(partitions, &metadata);
  for (const warehouse::AttachedPartition& each : partitions) {
    if (each.table == child || each.bound.IsDefault()) TUSK_TRY(VerifyRowsOf(work, metadata, each.table));
  }
  const auto make_partition = [&](tables::Metadata* edited) -> Status {
    warehouse::SetPartitionParent(parent, edited);
    TUSK_TRY(CopyKeys(work, metadata, child.name, edited));
    return VerifyNewKeys(work, partition, partition.snapshot->metadata, *edited);
  };
  TUSK_TRY(EditTable(work, child, "ALTER TABLE", make_partition));
  TUSK_TRY(
      EditTable(work, parent, "ALTER TABLE", [&metadata](tables::Metadata* edited) { return *edited = metadata, OkStatus(); }));
  work.transaction.Find(table.relation.folder)->depends_on_all_rows = true;
  return OkStatus();
}

Status DetachPartition(Work& work, const dialect::Name& table, const dialect::Name& partition) {
  TUSK_ASSIGN(const catalog::Relation relation, work.names.GetTable(partition));
  TUSK_TRY(EditTable(work, table, "ALTER TABLE", [&](tables::Metadata* metadata) {
    std::vector<warehouse::AttachedPartition> partitions = warehouse::AttachedPartitionsOf(*metadata);
    if (std::erase_if(partitions, [&relation](const auto& each) {
          return each.table == dialect::Name{relation.schema, relation.name};
        }) == 0)
      return Refuse(sqlstate::kUndefinedTable,
                    "relation \"" + partition.name + "\" is not a partition of relation \"" + table.name + "\"");
    warehouse::SetAttachedPartitions(partitions, metadata);
    return OkStatus();
  }));
  return EditTable(work, partition, "ALTER TABLE", [](tables::Metadata* metadata) {
    warehouse::SetPartitionParent(std::nullopt, metadata);
    return OkStatus();
  });
}

Status CheckFitsPartitions(const tables::Metadata& metadata, const dialect::AlterAction& action) {
  using Kind = dialect::AlterAction::Kind;
  const Kind kind = action.kind;
  const bool is_parent = warehouse::HasAttachedPartitions(metadata);
  const bool changes_columns =
      kind == Kind::kAddColumn || kind == Kind::kDropColumn || kind == Kind::kRenameColumn || kind == Kind::kSetType;
  const bool changes_checks = kind == Kind::kAddCheck || kind == Kind::kSetNotNull || kind == Kind::kDropNotNull;
  const bool has_partitions = !warehouse::AttachedPartitionsOf(metadata).empty();
  if (is_parent && (changes_columns || changes_checks) &&
      (has_partitions || action.column == warehouse::PartitionColumnOf(metadata))) {
    return Refuse(sqlstate::kNotSupported, "changing the columns or checks of a table with attached partitions is not supported",
                  "Detach the partitions, change all tables, and attach the partitions again. The partition key cannot change.");
  }
  if (changes_columns && warehouse::PartitionParentOf(metadata))
    return Refuse(sqlstate::kWrongObjectType, "cannot change the columns of a partition", "Detach it first.");
  return OkStatus();
}

Result<Outcome> RunOnPartitions(Work& work, const warehouse::Target& table, const dialect::Update& update) {
  return ChangeEachPartition(work, table, update, "UPDATE");
}

Result<Outcome> RunOnPartitions(Work& work, const warehouse::Target& table, const dialect::Delete& erase) {
  return ChangeEachPartition(work, table, erase, "DELETE");
}

}  // namespace tusk::sql::worker
