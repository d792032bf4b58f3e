#include "sqlgateway/warehouse/write_rows.h"

#include <glog/logging.h>

#include <algorithm>
#include <atomic>
#include <boost/json.hpp>
#include <chrono>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "sqlgateway/jobs/batch_plan.h"
#include "sqlgateway/tables/file_stats.h"
#include "sqlgateway/tables/protocol_rules.h"
#include "sqlgateway/warehouse/field_properties.h"
#include "sqlgateway/warehouse/sequences.h"

namespace tusk::sql::warehouse {
namespace {

constexpr size_t kLongestBound = 64;  // of a text in the log's statistics

// An expression that ends the statement with this error, in a place where a value of the type is wanted.
std::string Fail(const SqlError& error, const std::string& type) {
  return "CAST(error(" + engine::QuoteText(EncodeSqlError(error)) + ") AS " + type + ")";
}

// Converts a value of any type as an assignment does. It is an error if the column would have to round it.
std::string LoadedValue(const std::string& value, const types::Type& type) {
  std::string fitted = FitCall(value, type);
  if (type.is_array() && type.oid != types::oid::kEngine)
    fitted = "tusk_array_dimensions(" + fitted + ", " + std::to_string(type.dimensions) + ")";
  const bool is_bare_numeric = type.oid == types::oid::kNumeric && type.modifier < 0 && type.engine_type.empty();
  return is_bare_numeric ? "tusk_store_numeric(" + fitted + ")" : fitted;
}

// Delta Lake's log writes an empty text or bytea as it writes NULL.
bool IsPartitionText(const tables::Metadata& metadata, const tables::Field& field) {
  const auto& columns = metadata.partition_columns;
  return (field.type == "string" || field.type == "binary") && std::ranges::count(columns, field.name) > 0;
}

// DuckDB's statistics of a file, by quoted column, as the log has them.
std::string StatsOf(uint64_t rows, const boost::json::value& columns, const tables::Metadata& metadata) {
  tables::FileStats all{.rows = rows, .columns = std::vector<tables::ColumnStats>(metadata.fields.size())};
  for (size_t i = 0; i < metadata.fields.size(); ++i) {
    const auto* found =
        columns.is_object() ? columns.get_object().if_contains(engine::QuoteName(metadata.fields[i].name)) : nullptr;
    if (found == nullptr || !found->is_object()) continue;
    const auto& stats = found->get_object();
    const auto text = [&](std::string_view key) -> std::string {
      const auto* value = stats.if_contains(key);
      return value != nullptr && value->is_string() ? std::string(value->get_string()) : "";
    };
    if (const std::string count = text("null_count"); !count.empty())
      all.columns[i].nulls = std::strtoull(count.c_str(), nullptr, 10);
    const std::string low = text("min"), high = text("max");
    if (low.empty() || high.empty() || low.size() > kLongestBound || high.size() > kLongestBound) continue;
    all.columns[i].low = low;
    all.columns[i].high = high;
  }
  return tables::StatsText(all, metadata.fields);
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
  for (const catalog::Privileges one : {privilege::kInsert, privilege::kUpdate, privilege::kDelete, privilege::kTruncate}) {
    if ((needed & one) != 0) TUSK_TRY(access.Require(access.Of(table), context.user, one));
  }
  TUSK_TRY(access.PrepareForWriter(table, context.user));
  TUSK_ASSIGN(auto snapshot, context.names.ConsistentSnapshot(table));
  return WithSequences({table, std::move(snapshot)});
}

std::string RowSource(Context& context, const Target& target, const std::vector<tables::DataFile>* files) {
  tables::SnapshotPtr snapshot = target.snapshot;
  if (files != nullptr) {
    auto part = std::make_shared<tables::Snapshot>();
    part->metadata = snapshot->metadata;
    part->files = *files;
    snapshot = std::move(part);
  }
  std::string list;
  for (const tables::Field& field : target.snapshot->metadata.fields) {
    const std::string column = engine::QuoteName(field.name), shown = ShownType(field);
    list += (shown.empty() ? column : "CAST(" + column + " AS " + shown + ") AS " + column) + ", ";
  }
  return "(SELECT " + list + "tusk_file, file_row_number FROM " + context.names.Mark({snapshot, target.relation.folder, true}) +
         ")";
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
    const std::string next = "((SELECT coalesce(max(" + engine::QuoteName(field.name) + "), 0) FROM " +
                             context.names.Mark({target.snapshot, target.relation.folder}) + ") + row_number() OVER ())";
    std::string& value = (*values)[i];
    value = value.empty() ? next : "coalesce(" + value + ", " + next + ")";
    filled = true;
  }
  return filled;
}

std::string FittedColumns(const Target& target, const std::vector<std::string>& values) {
  const tables::Metadata& metadata = target.snapshot->metadata;
  CHECK_GE(values.size(), metadata.fields.size()) << "each column needs a value or its default";
  std::string list;
  for (size_t i = 0; i < metadata.fields.size(); ++i) {
    const tables::Field& field = metadata.fields[i];
    const std::string type = engine::EngineType(field.type), shown = ShownType(field), column = engine::QuoteName(field.name);
    std::string value =
        "CAST(" + (values[i].empty() ? DefaultOf(field) : values[i]) + " AS " + (shown.empty() ? type : shown) + ")";
    // A column is read with the engine's cast to JSON, which refuses unpaired surrogates. Such a value must not be stored.
    if (shown.starts_with("JSON")) value = "CAST(CAST(" + value + " AS " + type + ") AS " + shown + ")";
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
    list += (i == 0 ? "" : ", ") + value + " AS " + column;
  }
  return list;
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
      const std::string shown = ShownType(field), column = engine::QuoteName(field.name);
      list += (i == 0 ? "CAST(" : ", CAST(") + (values[i].empty() ? DefaultOf(field) : values[i]) + " AS " +
              (shown.empty() ? engine::EngineType(field.type) : shown) + ") AS " + column;
      values[i] = engine::QuoteName(target.relation.name) + "." + column;
    }
    rows = "(SELECT " + list + " FROM " + rows + ") AS " + engine::QuoteName(target.relation.name) + " WHERE " + where;
  }
  return {"SELECT " + FittedColumns(target, values) + " FROM " + rows, numbered};
}

namespace {

// `source`: what stands before the folder's path for the engine.
Result<Written> WriteFiles(Context& context, const Target& target, const std::string& select, std::string_view more_options,
                           const WriteRunner& runner, std::string_view source) {
  const tables::Metadata& metadata = target.snapshot->metadata;
  // Before the work; the commit knows what kind of change it is, and asks again.
  TUSK_TRY(tables::CheckWritable(target.snapshot->protocol, metadata, {.adds = true, .rearranges = true}));
  std::string checked = select;
  for (const auto& [name, expression, refuses_null] : tables::Constraints(metadata)) {
    const SqlError error{std::string(sqlstate::kCheck),
                         "new row for relation \"" + target.relation.name + "\" violates check constraint \"" + name + "\""};
    checked = "SELECT * FROM (" + checked + ") AS checked WHERE CASE WHEN (" + expression +
              (refuses_null ? ") IS NOT TRUE THEN " : ") IS FALSE THEN ") + Fail(error, "BOOLEAN") + " ELSE true END";
  }
  const std::string folder = std::string(source) + target.relation.folder;
  std::string options = "FORMAT parquet, COMPRESSION snappy, RETURN_STATS true" + std::string(more_options);
  std::string to = folder;
  static std::atomic<uint64_t> number = 0;
  CHECK(!context.id.empty()) << "without an id, the data files of two writers could get the same name";
  const std::string unique = context.id + "-" + std::to_string(++number) + "-{attempt}";
  if (metadata.partition_columns.empty()) {
    to += "/part-" + unique + ".parquet";
  } else {
    std::string columns;
    for (const std::string& column : metadata.partition_columns)
      columns += (columns.empty() ? "" : ", ") + engine::QuoteName(column);
    options += ", PARTITION_BY (" + columns + "), OVERWRITE_OR_IGNORE true, FILENAME_PATTERN 'part-" + unique + "-{uuid}'";
  }
  const std::string files = " TO " + engine::QuoteText(to) + " (" + options + ")";
  std::unique_ptr<engine::Rows> rows;
  if (runner) {
    TUSK_ASSIGN(rows, runner(checked, files));
  } else {
    TUSK_ASSIGN(rows, context.engine.Run(jobs::CopyText(checked, files, "0"), context.parameters));
  }
  Written written;
  const int64_t now =
      std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
  while (true) {
    TUSK_ASSIGN(const size_t count, rows->Next());
    if (count == 0) break;
    for (size_t row = 0; row < count; ++row) {
      tables::DataFile file;
      const std::string path = rows->Text(row, 0).value_or("");
      const uint64_t records = std::strtoull(rows->Text(row, 1).value_or("0").c_str(), nullptr, 10);
      if (records == 0) {
        (void)context.catalog.files()
            .Delete(path.substr(source.size()), false, dfs::Trash::kSkip)
            .ok();  // a leftover harms nobody
        continue;
      }
      file.path = path.substr(folder.size() + 1);
      file.size = std::strtoull(rows->Text(row, 2).value_or("0").c_str(), nullptr, 10);
      file.modified_ms = now;
      boost::system::error_code error;
      file.stats = StatsOf(records, boost::json::parse(rows->Text(row, 4).value_or("{}"), error), metadata);
      const auto keys = boost::json::parse(rows->Text(row, 5).value_or("{}"), error);
      for (const std::string& column : metadata.partition_columns) {
        const auto* value = !error && keys.is_object() ? keys.get_object().if_contains(column) : nullptr;
        const bool there = value != nullptr && value->is_string() && value->get_string() != "__HIVE_DEFAULT_PARTITION__";
        file.partition[column] = there ? std::optional(std::string(value->get_string())) : std::nullopt;
      }
      written.rows += records;
      written.files.push_back(std::move(file));
    }
  }
  return written;
}

}  // namespace

Result<Written> WriteRows(Context& context, const Target& target, const std::string& select, std::string_view more_options,
                          const WriteRunner& runner) {
  const std::string& folder = target.relation.folder;
  if (const TableChange* change = context.transaction.Find(folder); change != nullptr && change->base < 0)
    return WriteFiles(context, target, select, more_options, runner, "dfs://");
  auto written = WriteFiles(context, target, select, more_options, runner, engine::kInTable);
  if (written.ok() || context.catalog.files().Stat(folder).status().code() != Code::kNotFound) return written;
  return ToStatus({std::string(sqlstate::kSerialization), "could not serialize access due to concurrent update",
                   folder + " is no table any more", "Run the transaction again."});
}

void AddChange(Context& context, const Target& target, Written written, std::vector<std::string> removed, const char* operation,
               bool depends) {
  if (written.files.empty() && removed.empty()) return;
  TableChange& change =
      context.transaction.Change(target.relation.schema, target.relation.name, target.relation.folder, target.snapshot);
  change.operation = operation;
  change.depends_on_all_rows |= depends;
  for (const std::string& path : removed) {
    // One that this transaction has written itself was never in the log.
    if (std::erase_if(change.added, [&](const tables::DataFile& file) { return file.path == path; }) == 0)
      change.removed.push_back(path);
  }
  change.added.insert(change.added.end(), std::make_move_iterator(written.files.begin()),
                      std::make_move_iterator(written.files.end()));
}

void ChangeMetadata(Context& context, const Target& target, tables::Metadata metadata, const char* operation) {
  TableChange& change =
      context.transaction.Change(target.relation.schema, target.relation.name, target.relation.folder, target.snapshot);
  change.metadata = std::move(metadata);
  change.operation = operation;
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
