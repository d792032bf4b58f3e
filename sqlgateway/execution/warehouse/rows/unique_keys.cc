#include "sqlgateway/execution/warehouse/rows/unique_keys.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_quoting.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/rows/key_search.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"
#include "sqlgateway/language/analyzer/from_items.h"
#include "sqlgateway/storage/tables/file_stats.h"

namespace tusk::sql::warehouse {
namespace {

using DataFiles = std::vector<tables::DataFile>;
using KeyValues = std::optional<std::vector<engine::Cell>>;

std::string KeyColumn(size_t index) { return "k" + std::to_string(index); }

// Returns a FROM item with the columns k0, k1 and so on, for the rows of `files` that have a key.
std::string KeysIn(Context& context, const Target& target, const tables::Index& key, const DataFiles& files) {
  std::string list, condition = "true";
  for (size_t i = 0; i < key.elements.size(); ++i) {
    const std::string value = ComparedColumn(target.snapshot->metadata, key.elements[i].column);
    list += (i == 0 ? "" : ", ") + value + " AS " + KeyColumn(i);
    if (!key.nulls_not_distinct) condition += " AND " + value + " IS NOT NULL";
  }
  return "(SELECT " + list + " FROM " + RowSource(context, target, &files) + " WHERE " + condition + ")";
}

// This runs with the user's own privileges, because whoever may write a table decides which files its log names.
Result<KeyValues> FirstKeyOf(Context& context, const std::string& query) {
  TUSK_TRY(context.AwaitDataFile());
  TUSK_ASSIGN(auto rows, ReadAllRows(context, query + " LIMIT 1"));
  return rows.empty() ? KeyValues() : KeyValues(std::move(rows.front()));
}

Result<KeyValues> FindRepeatedKey(Context& context, const Target& target, const tables::Index& key, const DataFiles& files) {
  if (files.empty() || (files.size() == 1 && tables::ReadStats(files.front(), {}).rows == 1)) return KeyValues();
  std::string columns;
  for (size_t i = 0; i < key.elements.size(); ++i) columns += (i == 0 ? "" : ", ") + KeyColumn(i);
  return FirstKeyOf(context, "SELECT " + columns + " FROM " + KeysIn(context, target, key, files) + " GROUP BY " + columns +
                                 " HAVING count(*) > 1");
}

struct IntegerRange {
  int64_t low = INT64_MIN, high = INT64_MAX;
};

IntegerRange RangeOfIntegers(const tables::DataFile& file, const tables::Field& field) {
  const tables::ColumnStats stats = tables::ReadStats(file, {field}).columns.at(0);
  if (!stats.low || !stats.high) return {};
  return {std::strtoll(stats.low->c_str(), nullptr, 10), std::strtoll(stats.high->c_str(), nullptr, 10)};
}

// Leaves out files whose statistics show that they have none of the keys of `added`. With ascending ids, that is all of them.
DataFiles FilesThatMayOverlap(const tables::Metadata& metadata, const tables::Index& key, const DataFiles& added,
                              DataFiles others) {
  if (key.nulls_not_distinct) return others;
  for (const tables::Field& field : metadata.fields) {
    const bool is_integer = field.type == "long" || field.type == "integer" || field.type == "short";
    if (!is_integer || std::ranges::count(key.elements, field.name, &tables::IndexElement::column) == 0) continue;
    IntegerRange all{INT64_MAX, INT64_MIN};
    for (const tables::DataFile& file : added) {
      const IntegerRange range = RangeOfIntegers(file, field);
      all = {std::min(all.low, range.low), std::max(all.high, range.high)};
    }
    std::erase_if(others, [&](const tables::DataFile& file) {
      const IntegerRange range = RangeOfIntegers(file, field);
      return range.high < all.low || range.low > all.high;
    });
  }
  return others;
}

// Returns false only if it is certain.
Result<bool> MayShareKey(Context& context, const Target& target, const tables::Index& key, const DataFiles& added,
                         const DataFiles& others) {
  if (others.empty() || ColumnHidingRowPlaces(target.snapshot->metadata) != nullptr) return !others.empty();
  std::vector<std::string> columns;
  std::string wanted = StoredRows(context, target, added) + " WHERE true";
  for (const tables::IndexElement& element : key.elements) {
    columns.push_back(element.column);
    if (!key.nulls_not_distinct) wanted += FormatSql(" AND {} IS NOT NULL", SqlName(element.column));
  }
  TemporaryTables kept(context);
  TUSK_ASSIGN(const auto found, FindRowsByKey(kept, target, others, columns, wanted));
  if (!found) return true;
  TUSK_ASSIGN(const uint64_t rows, kept.CountRows(*found));
  return rows > 0;
}

Result<KeyValues> FindCommonKey(Context& context, const Target& target, const tables::Index& key, const DataFiles& added,
                                const DataFiles& all_others) {
  const DataFiles others = FilesThatMayOverlap(target.snapshot->metadata, key, added, all_others);
  TUSK_ASSIGN(const bool may_share, MayShareKey(context, target, key, added, others));
  if (!may_share) return KeyValues();
  std::string condition;
  for (size_t i = 0; i < key.elements.size(); ++i) {
    condition += (i == 0 ? "stored." : " AND stored.") + KeyColumn(i) +
                 (key.nulls_not_distinct ? " IS NOT DISTINCT FROM added." : " = added.") + KeyColumn(i);
  }
  return FirstKeyOf(context, "SELECT * FROM " + KeysIn(context, target, key, others) + " AS stored SEMI JOIN " +
                                 KeysIn(context, target, key, added) + " AS added ON " + condition);
}

// Returns "Key (a, b)=(1, 2)" and `ending`, or nothing for a user who may not read the table.
std::string DescribeKey(Context& context, const Target& target, const tables::Index& key, const std::vector<engine::Cell>& values,
                        const std::string& ending) {
  AccessControl& access = context.names.access();
  const auto may_read = access.Holds(access.Of(target.relation), context.user, catalog::privilege::kSelect);
  if (!may_read.ok() || !*may_read) return {};
  std::string names, texts;
  for (size_t i = 0; i < values.size(); ++i) {
    names += (i == 0 ? "" : ", ") + key.elements[i].column + key.elements[i].text;
    texts += (i == 0 ? "" : ", ") + values[i].value_or("null");
  }
  return "Key (" + names + ")=(" + texts + ")" + ending;
}

Status DuplicateKey(Context& context, const Target& target, const tables::Index& key, const std::vector<engine::Cell>& values) {
  return ToStatus({std::string(sqlstate::kUnique), "duplicate key value violates unique constraint \"" + key.name + "\"",
                   DescribeKey(context, target, key, values, " already exists.")});
}

// `target` has the files `added`, whose paths are `paths`.
Status VerifyAddedFiles(Context& context, const Target& target, const std::set<std::string>& paths) {
  DataFiles added, others;
  for (const tables::DataFile& file : target.snapshot->files) (paths.contains(file.path) ? added : others).push_back(file);
  if (added.empty()) return OkStatus();
  for (const tables::Index& key : tables::EnforcedKeysOf(target.snapshot->metadata)) {
    TUSK_ASSIGN(KeyValues duplicate, FindRepeatedKey(context, target, key, added));
    if (!duplicate) {
      TUSK_ASSIGN(duplicate, FindCommonKey(context, target, key, added, others));
    }
    if (duplicate) return DuplicateKey(context, target, key, *duplicate);
  }
  return OkStatus();
}

Target ChangedTable(const tables::Change& change) {
  auto table = std::make_shared<tables::Snapshot>(change.base ? *change.base : tables::Snapshot());
  if (change.metadata) table->metadata = *change.metadata;
  const std::set<std::string> removed(change.removed.begin(), change.removed.end());
  std::erase_if(table->files, [&removed](const tables::DataFile& file) { return removed.contains(file.path); });
  table->files.insert(table->files.end(), change.added.begin(), change.added.end());
  return {{"", table->metadata.name, 1, "", 0755, change.folder}, table};
}

bool AddsKeyedRows(const tables::Change& change) {
  return !change.added.empty() && !change.rearranges &&
         !tables::EnforcedKeysOf(change.metadata ? *change.metadata : change.base->metadata).empty();
}

}  // namespace

std::string ComparedColumn(const tables::Metadata& metadata, const std::string& column, std::string sql) {
  if (sql.empty()) sql = text::QuoteSqlName(column);
  const auto field = std::ranges::find(metadata.fields, column, &tables::Field::name);
  return field == metadata.fields.end() ? sql : analyzer::ReadStored(sql, ColumnType(*field)).sql;
}

Result<Target> TargetOf(Context& context, TableChange& change) {
  if (!change.base_snapshot && change.base >= 0) {
    auto base = context.catalog.Snapshot(change.folder);
    if (base.ok() && (*base)->version != change.base)
      base =
          tables::AtVersion(*context.catalog.FilesOfTable(change.folder), change.folder, context.catalog.format(), change.base);
    TUSK_ASSIGN(change.base_snapshot, std::move(base));
  }
  TUSK_ASSIGN(auto snapshot, context.transaction.See(change.folder, change.base_snapshot));
  return Target{{change.schema, change.name, 1, "", 0755, change.folder}, std::move(snapshot)};
}

Status VerifyKeys(Context& context) {
  for (const TableChange& listed : context.transaction.tables()) {
    if (listed.added.empty() || listed.operation == "OPTIMIZE") continue;
    if (!listed.metadata) {
      // If the keys have changed since the base, or the table is gone, the commit fails anyway.
      const auto newest = listed.base_snapshot ? Result(listed.base_snapshot) : context.catalog.Snapshot(listed.folder);
      if (newest.status().code() == Code::kNotFound) continue;
      TUSK_TRY(newest.status());
      if (tables::EnforcedKeysOf((*newest)->metadata).empty()) continue;
    }
    TableChange& change = *context.transaction.Find(listed.folder);
    std::set<std::string> paths;
    for (const tables::DataFile& file : change.added) paths.insert(file.path);
    for (const std::string& path : change.verified) paths.erase(path);
    if (paths.empty()) continue;
    TUSK_ASSIGN(Target target, TargetOf(context, change));
    // As in PostgreSQL, a key is unique among the committed rows, whether or not the transaction's snapshot has them.
    if (context.transaction.state().snapshot_ms != 0 && change.base >= 0) {
      TUSK_ASSIGN(target.snapshot, NewestWithChange(context, change));
    }
    TUSK_TRY(VerifyAddedFiles(context, target, paths));
    change.verified.insert(change.verified.end(), paths.begin(), paths.end());
  }
  return OkStatus();
}

Status VerifyNewKey(Context& context, const Target& target, const tables::Index& key) {
  TUSK_ASSIGN(const KeyValues duplicate, FindRepeatedKey(context, target, key, target.snapshot->files));
  if (!duplicate) return OkStatus();
  return ToStatus({std::string(sqlstate::kUnique), "could not create unique index \"" + key.name + "\"",
                   DescribeKey(context, target, key, *duplicate, " is duplicated.")});
}

Status VerifyKeysOf(Context& context, const tables::Change& change) {
  if (!AddsKeyedRows(change)) return OkStatus();
  std::set<std::string> paths;
  for (const tables::DataFile& file : change.added) paths.insert(file.path);
  // A commit that is repeated finds its files in the table.
  if (change.base) {
    for (const tables::DataFile& file : change.base->files) paths.erase(file.path);
  }
  return VerifyAddedFiles(context, ChangedTable(change), paths);
}

void GuardKeys(Context& context, tables::Change* change) {
  if (!change->base || !AddsKeyedRows(*change)) return;
  auto shape = std::make_shared<tables::Snapshot>();
  shape->metadata = change->metadata ? *change->metadata : change->base->metadata;
  const Target target{{"", shape->metadata.name, 1, "", 0755, change->folder}, shape};
  change->check_concurrent_rows = [&context, target, added = change->added](const DataFiles& others) -> Status {
    for (const tables::Index& key : tables::EnforcedKeysOf(target.snapshot->metadata)) {
      TUSK_ASSIGN(const KeyValues duplicate, FindCommonKey(context, target, key, added, others));
      if (duplicate) return DuplicateKey(context, target, key, *duplicate);
    }
    return OkStatus();
  };
}

}  // namespace tusk::sql::warehouse
