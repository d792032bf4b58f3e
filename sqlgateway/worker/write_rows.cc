#include "sqlgateway/worker/write_rows.h"

#include <algorithm>
#include <atomic>
#include <boost/json.hpp>
#include <chrono>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "sqlgateway/jobs/batch_plan.h"
#include "sqlgateway/tables/file_stats.h"
#include "sqlgateway/tables/protocol_rules.h"
#include "sqlgateway/worker/field_notes.h"
#include "sqlgateway/worker/run_query.h"
#include "sqlgateway/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

constexpr size_t kLongestBound = 64;  // of a text in the log's statistics

// An expression that ends the statement with this error, in a place where a value of the type is wanted.
std::string Fail(const SqlError& error, const std::string& type) {
  return "CAST(error(" + engine::QuoteText(EncodeSqlError(error)) + ") AS " + type + ")";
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

Result<Target> OpenTarget(Work& work, const dialect::Name& name) {
  TUSK_ASSIGN(auto relation, work.names.GetTable(name));
  TUSK_ASSIGN(auto snapshot, work.names.SnapshotTogether(relation));
  return WithSequences({std::move(relation), std::move(snapshot)});
}

Target WithSequences(Target target) {
  const auto is_numbered = [](const tables::Field& field) { return !NoteOf(field, note::kSequence).empty(); };
  if (std::ranges::none_of(target.snapshot->metadata.fields, is_numbered)) return target;
  auto named = std::make_shared<tables::Snapshot>(*target.snapshot);
  for (tables::Field& field : named->metadata.fields) {
    if (is_numbered(field)) SetNote(note::kDefault, NextOf(target.relation.schema, NoteOf(field, note::kSequence)), &field);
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
  const std::string given = NoteOf(field, note::kDefault);
  return given.empty() ? "NULL" : given;
}

bool IsSerial(const tables::Field& field) {
  return NoteOf(field, note::kTypeName).find("serial") != std::string::npos && NoteOf(field, note::kSequence).empty();
}

bool FillNumbers(Work& work, const Target& target, std::vector<std::string>* values) {
  bool filled = false;
  for (size_t i = 0; i < values->size(); ++i) {
    const tables::Field& field = target.snapshot->metadata.fields[i];
    if (!IsSerial(field)) continue;
    const std::string next = "((SELECT coalesce(max(" + engine::QuoteName(field.name) + "), 0) FROM " +
                             work.names.Mark({target.snapshot, target.relation.folder}) + ") + row_number() OVER ())";
    std::string& value = (*values)[i];
    value = value.empty() ? next : "coalesce(" + value + ", " + next + ")";
    filled = true;
  }
  return filled;
}

std::string FittedColumns(const Target& target, const std::vector<std::string>& values) {
  const tables::Metadata& metadata = target.snapshot->metadata;
  std::string list;
  for (size_t i = 0; i < metadata.fields.size(); ++i) {
    const tables::Field& field = metadata.fields[i];
    const std::string type = engine::EngineType(field.type), shown = ShownType(field), column = engine::QuoteName(field.name);
    std::string value =
        "CAST(" + (values[i].empty() ? DefaultOf(field) : values[i]) + " AS " + (shown.empty() ? type : shown) + ")";
    if (!shown.empty()) value = "CAST(" + value + " AS " + type + ")";
    if (const int digits = SecondDigits(field); digits < 6)
      value = "pgc.round_seconds(" + value + ", " + std::to_string(digits) + ")";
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
    if (const size_t most = MaxCharacters(field); most > 0) {
      // Blanks behind the last character that fits go without a word.
      value = "(SELECT CASE WHEN length(v) <= " + std::to_string(most) + " THEN v WHEN length(rtrim(v, ' ')) > " +
              std::to_string(most) + " THEN " +
              Fail({std::string(sqlstate::kStringTooLong), "value too long for type " + TypeName(field)}, type) +
              " ELSE left(v, " + std::to_string(most) + ") END FROM (SELECT " + value + " AS v))";
    }
    list += (i == 0 ? "" : ", ") + value + " AS " + column;
  }
  return list;
}

namespace {

// `source`: what stands before the folder's path for the engine.
Result<Written> WriteFiles(Work& work, const Target& target, const std::string& select, Reach reach,
                           std::string_view more_options, std::string_view source) {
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
  const std::string unique = work.id + "-" + std::to_string(++number) + "-{attempt}";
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
  if (reach == Reach::kAnywhere) {
    TUSK_ASSIGN(Running running, RunQuery(work, checked, files));
    rows = std::move(running.rows);
  } else {
    TUSK_ASSIGN(rows, work.engine.Run(jobs::CopyText(checked, files, "0"), work.parameters));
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
        (void)work.catalog.files().Delete(path.substr(source.size()), false, dfs::Trash::kSkip).ok();  // a leftover harms nobody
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

Result<Written> WriteRows(Work& work, const Target& target, const std::string& select, Reach reach,
                          std::string_view more_options) {
  const std::string& folder = target.relation.folder;
  if (const TableChange* change = work.transaction.Find(folder); change != nullptr && change->base < 0)
    return WriteFiles(work, target, select, reach, more_options, "dfs://");
  auto written = WriteFiles(work, target, select, reach, more_options, engine::kInTable);
  if (written.ok() || work.catalog.files().Stat(folder).status().code() != Code::kNotFound) return written;
  return ToStatus({std::string(sqlstate::kSerialization), "could not serialize access due to concurrent update",
                   folder + " is no table any more", "Run the transaction again."});
}

void AddChange(Work& work, const Target& target, Written written, std::vector<std::string> removed, const char* operation,
               bool depends) {
  if (written.files.empty() && removed.empty()) return;
  TableChange& change =
      work.transaction.Change(target.relation.schema, target.relation.name, target.relation.folder, target.snapshot);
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

void ChangeMetadata(Work& work, const Target& target, tables::Metadata metadata, const char* operation) {
  TableChange& change =
      work.transaction.Change(target.relation.schema, target.relation.name, target.relation.folder, target.snapshot);
  change.metadata = std::move(metadata);
  change.operation = operation;
}

Result<std::vector<std::vector<engine::Cell>>> Read(Work& work, const std::string& sql) {
  TUSK_ASSIGN(const auto rows, work.engine.Run(sql, work.parameters));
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

}  // namespace tusk::sql::worker
