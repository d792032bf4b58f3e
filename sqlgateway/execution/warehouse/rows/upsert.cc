#include "sqlgateway/execution/warehouse/rows/upsert.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/rows/changed_rows.h"
#include "sqlgateway/execution/warehouse/rows/key_search.h"
#include "sqlgateway/execution/warehouse/rows/unique_keys.h"
#include "sqlgateway/storage/tables/added_columns.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

constexpr const char *kUpsertList = "temp.main.tusk_upserts", *kUpsertChanges = "temp.main.tusk_upsert_changes";

// The list has values as files store them, which is text for types such as interval.
std::string ComparedUpsertKey(const tables::Metadata& metadata, const std::string& column) {
  const auto field = std::ranges::find(metadata.fields, column, &tables::Field::name);
  const std::string value = FormatSql("r.{}", SqlName(column)), shown = field == metadata.fields.end() ? "" : ShownType(*field);
  return ComparedColumn(metadata, column, shown.empty() ? value : "CAST(" + value + " AS " + shown + ")");
}

// Of several old rows with one key, the first is updated and the others are deleted.
std::string QueryOfUpsertChanges(const Target& target, const std::vector<std::string>& key, const std::string& stored) {
  std::string keys, same_key, values;
  for (const std::string& column : key) {
    const Sql name = SqlName(column);
    const std::string compared = ComparedUpsertKey(target.snapshot->metadata, column);
    keys += FormatSql("{} AS {}, ", RawSql(compared), name);
    same_key += (same_key.empty() ? "" : " AND ") + FormatSql("({}) IS NOT DISTINCT FROM latest.{}", RawSql(compared), name);
  }
  for (const tables::Field& field : target.snapshot->metadata.fields) values += FormatSql(", fresh.{}", SqlName(field.name));
  const std::string latest = "(SELECT " + keys + "max(tusk_position) AS tusk_position FROM " + kUpsertList +
                             " AS r WHERE tusk_change <> 'i' GROUP BY ALL) AS latest ON " + same_key;
  const tables::PlaceColumns place = tables::PlaceColumnsOf(target.snapshot->metadata);
  const ChangeColumns change = ChangeColumnsOf(target);
  const std::string old_rows =
      FormatSql("SELECT r.{} AS tusk_file, r.{} AS file_row_number, ", SqlName(place.file), SqlName(place.row)) +
      "CASE WHEN row_number() OVER (PARTITION BY latest.tusk_position) = 1 THEN "
      "latest.tusk_position END AS tusk_position FROM " +
      stored + " AS r JOIN " + latest;
  const std::string new_rows = "SELECT r.* FROM " + std::string(kUpsertList) + " AS r LEFT JOIN " + latest +
                               " WHERE r.tusk_change <> 'd' AND (r.tusk_position < latest.tusk_position) IS NOT TRUE";
  return "SELECT stale.tusk_file AS " + change.file + ", stale.file_row_number AS " + change.row +
         ", CASE WHEN stale.tusk_file IS NULL THEN 'i' WHEN fresh.tusk_position IS NULL THEN 'd' ELSE 'u' END AS " + change.kind +
         values + " FROM (" + old_rows + ") AS stale FULL JOIN (" + new_rows +
         ") AS fresh ON stale.tusk_position = fresh.tusk_position";
}

Status StoreUpserts(Context& context, const Target& target, const std::string& select, const std::vector<std::string>& key) {
  TUSK_TRY(context.engine.Execute("CREATE OR REPLACE TEMP TABLE " + std::string(kUpsertList) + " AS " + select));
  TemporaryTables kept(context);
  TUSK_ASSIGN(const auto found,
              FindRowsByKey(kept, target, target.snapshot->files, key, std::string(kUpsertList) + " WHERE tusk_change <> 'i'"));
  const std::string stored = found ? *found : StoredRows(context, target, target.snapshot->files);
  TUSK_TRY(context.engine.Execute("CREATE OR REPLACE TEMP TABLE " + std::string(kUpsertChanges) + " AS " +
                                  QueryOfUpsertChanges(target, key, stored)));
  // A row that somebody else adds meanwhile may have one of the keys.
  return StoreChangedRows(context, target, {.rows = kUpsertChanges, .operation = "STREAMING UPDATE", .depends_on_all_rows = true})
      .status();
}

}  // namespace

Status CheckUpsertableColumns(const Target& target) {
  for (const std::string_view name : {"tusk_position", "tusk_change", "tusk_stays"}) {
    if (tables::UnusedSuffix(target.snapshot->metadata, {name}).empty()) continue;
    return Refuse(sqlstate::kNotSupported,
                  "upserts and ON CONFLICT are not supported on a table with a column named " + std::string(name),
                  "Rename the column, or use MERGE.");
  }
  return OkStatus();
}

Target ShapeOfUpserts(const Target& target) {
  auto shape = std::make_shared<tables::Snapshot>();
  shape->metadata = target.snapshot->metadata;
  for (tables::Field& field : shape->metadata.fields) field.nullable = true;
  shape->metadata.fields.push_back({"tusk_position", "long"});
  shape->metadata.fields.push_back({"tusk_change", "string"});
  return {target.relation, std::move(shape)};
}

Status UpsertRows(Context& context, const Target& target, const std::string& select, const std::vector<std::string>& key) {
  TUSK_TRY(CheckUpsertableColumns(target));
  const Status stored = StoreUpserts(context, target, select, key);
  // The engine's next user must not find these rows.
  const Status dropped =
      context.engine.Execute("DROP TABLE IF EXISTS " + std::string(kUpsertList) + "; DROP TABLE IF EXISTS " + kUpsertChanges);
  return stored.ok() ? dropped : stored;
}

}  // namespace tusk::sql::warehouse
