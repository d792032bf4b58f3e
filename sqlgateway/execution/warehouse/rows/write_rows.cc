#include "sqlgateway/execution/warehouse/rows/write_rows.h"

#include <glog/logging.h>

#include <algorithm>
#include <set>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/model_property.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/partitions.h"
#include "sqlgateway/execution/warehouse/rows/row_conditions.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/execution/warehouse/transactions/commit_origin.h"
#include "sqlgateway/execution/warehouse/transactions/read_versions.h"
#include "sqlgateway/storage/tables/added_columns.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql::warehouse {
namespace {

// An expression that ends the statement with this error, in a place where a value of the type is wanted.
std::string Fail(const SqlError& error, const std::string& type) {
  return FormatSql("CAST(error({}) AS {})", SqlString(EncodeSqlError(error)), RawSql(type));
}

bool IsBareNumeric(const types::Type& type) {
  return type.oid == types::oid::kNumeric && type.modifier < 0 && type.engine_type.empty();
}

// The engine's cast between two DECIMAL types would round an exact value without an error.
std::string WithoutRounding(const std::string& value, const types::Type& type) {
  return IsBareNumeric(type) ? FormatSql("CAST({} AS {})", RawSql(value), RawSql(types::EngineTypeOf(type))) : value;
}

// Converts a value of any type as an assignment does. It is an error if the column would have to round it.
std::string LoadedValue(const std::string& value, const types::Type& type) {
  std::string fitted = FitCall(value, type);
  if (type.is_array() && type.oid != types::oid::kEngine)
    fitted = "tusk_array_dimensions(" + fitted + ", " + std::to_string(type.dimensions) + ")";
  return WithoutRounding(fitted, type);
}

// Delta Lake's log writes an empty text or bytea as it writes NULL.
bool IsPartitionText(const tables::Metadata& metadata, const tables::Field& field) {
  const auto& columns = metadata.partition_columns;
  return (field.type == "string" || field.type == "binary") && std::ranges::count(columns, field.name) > 0;
}

}  // namespace

Result<Target> OpenTarget(Context& context, const dialect::Name& name) {
  TUSK_ASSIGN(auto relation, context.names.GetTable(name));
  TUSK_ASSIGN(auto snapshot, context.names.ConsistentSnapshot(relation));
  return WithSequences({std::move(relation), std::move(snapshot)});
}

Result<Target> OpenForWrite(Context& context, const dialect::Name& name, catalog::Privileges needed) {
  TUSK_ASSIGN(const catalog::Relation table, context.names.GetTable(name));
  namespace privilege = catalog::privilege;
  AccessControl& access = context.names.access();
  for (const catalog::Privileges one :
       {privilege::kSelect, privilege::kInsert, privilege::kUpdate, privilege::kDelete, privilege::kTruncate}) {
    if ((needed & one) != 0) TUSK_TRY(access.Require(access.Of(table), context.user, one));
  }
  if (needed != 0) TUSK_TRY(context.names.borrowed().Borrow(access.Of(table), context.user, needed & privilege::kChangeRows));
  TUSK_TRY(access.PrepareForWriter(table, context.user));
  TUSK_ASSIGN(auto snapshot, context.names.ConsistentSnapshot(table));
  if (needed != 0 && MaterializedViewOf(snapshot->metadata))
    return Refuse(sqlstate::kWrongObjectType, "cannot change materialized view \"" + table.name + "\"",
                  "Use REFRESH MATERIALIZED VIEW.");
  if (needed != 0 && IsModel(snapshot->metadata))
    return Refuse(sqlstate::kWrongObjectType, "cannot change model \"" + table.name + "\"", "Use CREATE OR REPLACE MODEL.");
  return WithSequences({table, std::move(snapshot)});
}

std::string RowSource(Context& context, const Target& target, const std::vector<tables::DataFile>* files) {
  const std::string stored = files != nullptr ? StoredRows(context, target, *files)
                                              : context.names.Mark({target.snapshot, target.relation.folder, true,
                                                                    context.names.borrowed().SourceOf(target.relation.folder)});
  std::string list;
  for (const tables::Field& field : target.snapshot->metadata.fields) {
    const Sql column = SqlName(field.name);
    const std::string shown = ShownType(field);
    list += (list.empty() ? "" : ", ") +
            (shown.empty() ? column.sql() : FormatSql("CAST({} AS {}) AS {}", column, RawSql(shown), column));
  }
  const tables::PlaceColumns place = tables::PlaceColumnsOf(target.snapshot->metadata);
  return FormatSql("(SELECT {}, {}, {} FROM {})", RawSql(list), SqlName(place.file), SqlName(place.row), RawSql(stored));
}

Target WithSequences(Target target) {
  const auto is_numbered = [](const tables::Field& field) { return !FieldProperty(field, field_property::kSequence).empty(); };
  if (std::ranges::none_of(target.snapshot->metadata.fields, is_numbered)) return target;
  auto named = std::make_shared<tables::Snapshot>(*target.snapshot);
  for (tables::Field& field : named->metadata.fields) {
    if (is_numbered(field))
      SetFieldProperty(field_property::kDefault,
                       NextValueExpression(target.relation.schema, FieldProperty(field, field_property::kSequence)), &field);
  }
  target.snapshot = std::move(named);
  return target;
}

Result<size_t> ColumnNumber(const tables::Metadata& metadata, const std::string& table, const std::string& column) {
  std::vector<std::string> others;
  for (const tables::Field& field : metadata.fields) {
    if (field.name == column) return others.size();
    others.push_back(field.name);
  }
  const auto nearest = Nearest(column, others);
  return Refuse(sqlstate::kUndefinedColumn, "column \"" + column + "\" of relation \"" + table + "\" does not exist",
                nearest ? "Perhaps you meant to reference the column \"" + *nearest + "\"." : "");
}

Result<std::vector<size_t>> PlacesOf(const Target& target, const std::vector<std::string>& columns) {
  const auto& fields = target.snapshot->metadata.fields;
  std::vector<size_t> places;
  if (columns.empty()) {
    for (size_t i = 0; i < fields.size(); ++i) places.push_back(i);
    return places;
  }
  for (const std::string& column : columns) {
    TUSK_ASSIGN(const size_t at, ColumnNumber(target.snapshot->metadata, target.relation.name, column));
    if (std::find(places.begin(), places.end(), at) != places.end()) {
      return Refuse(sqlstate::kDuplicateColumn, "column \"" + column + "\" specified more than once");
    }
    places.push_back(at);
  }
  return places;
}

std::string DefaultOf(const tables::Field& field) {
  const std::string given = FieldProperty(field, field_property::kDefault);
  return given.empty() ? "NULL" : given;
}

bool IsSerial(const tables::Field& field) {
  return FieldProperty(field, field_property::kTypeName).find("serial") != std::string::npos &&
         FieldProperty(field, field_property::kSequence).empty();
}

bool FillNumbers(Context& context, const Target& target, std::vector<std::string>* values) {
  bool filled = false;
  for (size_t i = 0; i < values->size(); ++i) {
    const tables::Field& field = target.snapshot->metadata.fields[i];
    if (!IsSerial(field)) continue;
    const std::string next = FormatSql("((SELECT coalesce(max({}), 0) FROM {}) + row_number() OVER ())", SqlName(field.name),
                                       RawSql(context.names.Mark({target.snapshot, target.relation.folder, false,
                                                                  context.names.borrowed().SourceOf(target.relation.folder)})));
    std::string& value = (*values)[i];
    value = value.empty() ? next : "coalesce(" + value + ", " + next + ")";
    filled = true;
  }
  return filled;
}

std::string AsTypeOfColumn(const tables::Field& field, const std::string& value) {
  if (KeepsScale(field)) return WithKeptScale(field, value);
  const std::string shown = ShownType(field);
  return FormatSql("CAST({} AS {})", RawSql(value), RawSql(shown.empty() ? engine::EngineType(field.type) : shown));
}

std::string FittedColumns(const Target& target, const std::vector<std::string>& values) {
  const tables::Metadata& metadata = target.snapshot->metadata;
  CHECK_GE(values.size(), metadata.fields.size()) << "each column needs a value or its default";
  std::string list;
  for (size_t i = 0; i < metadata.fields.size(); ++i) {
    const tables::Field& field = metadata.fields[i];
    const std::string type = LosslessType(field), shown = ShownType(field);
    const Sql column = SqlName(field.name);
    std::string value = AsTypeOfColumn(field, values[i].empty() ? DefaultOf(field) : values[i]);
    // A column is read with the engine's cast to JSON, which refuses unpaired surrogates. Such a value must not be stored.
    if (shown.starts_with("JSON")) value = "CAST(CAST(" + value + " AS " + type + ") AS " + shown + ")";
    // The row log holds these values as they were sent.
    if (!shown.empty() && ColumnType(field).modifier >= 0) value = FitCall(value, ColumnType(field));
    if (!shown.empty()) value = "CAST(" + value + " AS " + type + ")";
    if (SecondDigits(field) < 6) value = FitCall(value, ColumnType(field));
    if (const auto most = static_cast<int>(MaxCharacters(field)); most > 0)
      value = FitCall(value, {types::oid::kVarchar, types::LengthModifier(most)});
    const bool empty_is_null = IsPartitionText(metadata, field);
    if (empty_is_null) value = "nullif(" + value + ", '')";
    if (!field.nullable) {
      value = "coalesce(" + value + ", " +
              Fail({std::string(sqlstate::kNotNull),
                    "null value in column \"" + field.name + "\" of relation \"" + target.relation.name +
                        "\" violates not-null constraint",
                    empty_is_null ? "An empty text is NULL in a column that divides the table." : ""},
                   type) +
              ")";
    }
    list += (i == 0 ? "" : ", ") + FormatSql("{} AS {}", RawSql(value), column);
  }
  return list;
}

std::string FittedRows(const Target& target, const std::string& query) {
  std::vector<std::string> values;
  std::string names;
  for (size_t i = 0; i < target.snapshot->metadata.fields.size(); ++i) {
    values.push_back(WithoutRounding("s.c" + std::to_string(i), ColumnType(target.snapshot->metadata.fields[i])));
    names += (i == 0 ? "c" : ", c") + std::to_string(i);
  }
  return "SELECT " + FittedColumns(target, values) + " FROM (" + query + ") AS s(" + names + ")";
}

LoadQuery PlanLoad(Context& context, const Target& target, const std::vector<size_t>& columns, const std::string& source,
                   const std::string& where) {
  std::string names;
  std::vector<std::string> values(target.snapshot->metadata.fields.size());
  for (size_t i = 0; i < columns.size(); ++i) {
    names += (i == 0 ? "c" : ", c") + std::to_string(i);
    values[columns[i]] = LoadedValue("s.c" + std::to_string(i), ColumnType(target.snapshot->metadata.fields[columns[i]]));
  }
  const bool numbered = FillNumbers(context, target, &values);
  std::string rows = source + " AS s(" + names + ")";
  if (!where.empty()) {
    std::string list;
    for (size_t i = 0; i < values.size(); ++i) {
      const tables::Field& field = target.snapshot->metadata.fields[i];
      const Sql column = SqlName(field.name);
      list += (i == 0 ? "" : ", ") +
              FormatSql("{} AS {}", RawSql(AsTypeOfColumn(field, values[i].empty() ? DefaultOf(field) : values[i])), column);
      values[i] = FormatSql("{}.{}", SqlName(target.relation.name), column);
    }
    rows =
        FormatSql("(SELECT {} FROM {}) AS {} WHERE {}", RawSql(list), RawSql(rows), SqlName(target.relation.name), RawSql(where));
  }
  return {"SELECT " + FittedColumns(target, values) + " FROM " + rows, numbered};
}

Result<std::string> CheckedRows(Context& context, const Target& target, const std::string& select) {
  std::string checked = select;
  TUSK_ASSIGN(const std::vector<std::string> conditions, RowConditionsOf(context, target));
  for (const std::string& condition : conditions) checked = "SELECT * FROM (" + checked + ") AS checked WHERE " + condition;
  for (const tables::Constraint& check : tables::Constraints(target.snapshot->metadata)) {
    if (!check.unsupported.empty()) {
      return Refuse(sqlstate::kNotSupported,
                    "cannot add rows to \"" + target.relation.name + "\": another engine has written its check constraint \"" +
                        check.name + "\", in which " + check.unsupported + " is not supported",
                    "Drop the constraint, and add it again in Tusk.");
    }
    const SqlError error{std::string(sqlstate::kCheck), "new row for relation \"" + target.relation.name +
                                                            "\" violates check constraint \"" + check.name + "\""};
    checked = "SELECT * FROM (" + checked + ") AS checked WHERE CASE WHEN (" + check.sql +
              (check.refuses_null ? ") IS NOT TRUE THEN " : ") IS FALSE THEN ") + Fail(error, "BOOLEAN") + " ELSE true END";
  }
  return checked;
}

Result<Written> WriteRows(Context& context, const Target& target, const std::string& select, std::string_view more_options,
                          const WriteRunner& runner) {
  TUSK_ASSIGN(const std::string checked, CheckedRows(context, target, select));
  TUSK_ASSIGN(Written written, WriteDataFiles(context, target, checked, more_options, runner));
  return HasAttachedPartitions(target.snapshot->metadata) ? RouteToPartitions(context, target, written) : std::move(written);
}

void AddChange(Context& context, const Target& target, Written written, std::vector<std::string> removed, const char* operation,
               bool depends) {
  if (written.files.empty() && removed.empty()) return;
  TableChange& change =
      context.transaction.Change(target.relation.schema, target.relation.name, target.relation.folder, target.snapshot);
  change.operation = operation;
  RecordOrigin(context, target.snapshot->metadata, &change);
  if (change.operation != "OPTIMIZE") RetractReadVersions(context.transaction, change);
  change.depends_on_all_rows |= depends;
  // Change files describe a commit only if they describe all of it.
  change.change_files.clear();
  if (change.added.empty() && change.removed.empty()) change.change_files = std::move(written.change_files);
  const std::vector<tables::DataFile>& files = target.snapshot->files;
  std::set<std::string> of_base(removed.begin(), removed.end());
  // A file that this transaction has written was never in the log, and one that it has re-added is already among the removed.
  for (std::vector<tables::DataFile>* own : {&change.added, &change.readded})
    std::erase_if(*own, [&of_base](const tables::DataFile& file) { return of_base.erase(file.path) > 0; });
  for (const std::string& path : of_base) {
    change.removed.push_back(path);
    const auto file = std::ranges::lower_bound(files, path, {}, &tables::DataFile::path);
    if (file != files.end() && file->path == path && !file->deletion_vector.empty())
      change.removed_vectors[path] = tables::DeletionVectorId(file->deletion_vector);
  }
  std::ranges::move(written.readded, std::back_inserter(change.readded));
  change.added.insert(change.added.end(), std::make_move_iterator(written.files.begin()),
                      std::make_move_iterator(written.files.end()));
}

void ChangeMetadata(Context& context, const Target& target, tables::Metadata metadata, const char* operation) {
  TableChange& change =
      context.transaction.Change(target.relation.schema, target.relation.name, target.relation.folder, target.snapshot);
  change.metadata = std::move(metadata);
  change.operation = operation;
  RecordOrigin(context, target.snapshot->metadata, &change);
  RetractReadVersions(context.transaction, change);
}

Result<std::vector<std::vector<engine::Cell>>> ReadAllRows(Context& context, const std::string& sql) {
  TUSK_ASSIGN(const auto rows, context.engine.Run(sql, context.parameters));
  std::vector<std::vector<engine::Cell>> all;
  while (true) {
    TUSK_ASSIGN(const size_t count, rows->Next());
    if (count == 0) return all;
    for (size_t row = 0; row < count; ++row) {
      auto& cells = all.emplace_back();
      for (size_t column = 0; column < rows->columns().size(); ++column) cells.push_back(rows->Text(row, column));
    }
  }
}

}  // namespace tusk::sql::warehouse
