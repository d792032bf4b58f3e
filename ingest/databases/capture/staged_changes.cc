#include "ingest/databases/capture/staged_changes.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <utility>

#include "common/base/time_text.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/files/deletion_vectors.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"

namespace tusk::databases::capture {
namespace {

constexpr int64_t kMicrosPerSecond = 1'000'000;
constexpr size_t kMaxLargeRowsAtOnce = 2048;

std::string NullFields(size_t count) {
  std::string fields;
  for (size_t i = 0; i < count; ++i) fields.append(i == 0 ? "" : "\t").append(kNullField);
  return fields;
}

warehouse::Target ShapeOfStagedChanges(const warehouse::Target& table, const SourceTable& source) {
  std::vector<tables::Field> fields{{"entry", "long"},       {"lookup", "string"},   {"role", "string"},
                                    {"closed", "timestamp"}, {"began", "timestamp"}, {"ended", "timestamp"}};
  const auto add = [&](const std::string& name, size_t column) {
    const tables::Field& field = table.snapshot->metadata.fields[column];
    fields.push_back({name, field.type, true, field.metadata});
  };
  const std::vector<size_t> key = IdentifyingColumns(source);
  for (size_t i = 0; i < key.size(); ++i) add("k" + std::to_string(i), key[i]);
  for (size_t i = 0; i < source.columns.size(); ++i) add("c" + std::to_string(i), i);
  fields.push_back({"unchanged", "string"});
  return WithFields(table, std::move(fields));
}

Status TryToLoad(Workspace& workspace, const warehouse::Target& table, std::string_view lines) {
  return workspace.WithTextRows(table, lines,
                                [&](const std::string& select) { return workspace.Keep("trial", select).status(); });
}

}  // namespace

std::string TimestampText(int64_t time_us) {
  return TimeText(time_us / 1000, "%Y-%m-%d %H:%M:%S.", true) +
         std::to_string(kMicrosPerSecond + time_us % kMicrosPerSecond).substr(1) + "+00";
}

std::string IdentityOf(const tables::Field& field, const std::string& value) {
  if (warehouse::KeepsScale(field)) return "CAST(CAST(" + value + " AS " + warehouse::LosslessType(field) + ") AS VARCHAR)";
  const bool has_floats = field.type.find("double") != field.type.npos || field.type.find("float") != field.type.npos;
  return has_floats ? "CAST(" + value + " AS VARCHAR)" : "(" + value + ")";
}

Result<StagedChanges> StagedChanges::Load(Workspace& workspace, const warehouse::Target& table, const NetChanges& changes,
                                          bool has_times) {
  StagedChanges staged(workspace, table.snapshot, changes);
  const Status loaded = workspace.WithTextRows(ShapeOfStagedChanges(table, changes.table()), staged.Lines(has_times),
                                               [&](const std::string& select) -> Status {
                                                 TUSK_ASSIGN(staged.rows_, workspace.Keep("staged", select));
                                                 return OkStatus();
                                               });
  if (loaded.ok()) return staged;
  if (!IsErrorOfTable(loaded)) return loaded;
  std::string lines;
  for (const std::string_view row : changes.AllRows()) {
    staged.AppendRow(row, &lines);
    lines.resize(lines.rfind('\t'));
    lines += '\n';
  }
  return ExplainMisfit(workspace, table, changes.table(), lines, loaded);
}

// Appends the columns c0, c1 ... and `unchanged`.
void StagedChanges::AppendRow(std::string_view row, std::string* lines) {
  if (row.find(kUnchangedField) == row.npos) return (void)lines->append(row).append("\t\\N\n");
  ++rows_with_unchanged_;
  std::string mask;
  for (const std::string_view field : SplitCopyFields(row)) {
    if (field == kUnchangedField) unchanged_columns_.insert(mask.size());
    mask += field == kUnchangedField ? '1' : '0';
    lines->append(field == kUnchangedField ? kNullField : field).append("\t");
  }
  lines->append(mask).append("\n");
}

std::string StagedChanges::Lines(bool has_times) {
  const SourceTable& table = changes_.table();
  const std::string no_key = NullFields(IdentifyingColumns(table).size()), no_row = NullFields(table.columns.size());
  std::string lines;
  const auto append_start = [&](size_t entry, NetChanges::Old old, char role, std::array<int64_t, 3> times_us) {
    lines.append(std::to_string(entry)).append({'\t', static_cast<char>(old), '\t', role, '\t'});
    for (const int64_t time_us : times_us)
      (has_times&& time_us != 0 ? lines += TimestampText(time_us) : lines += kNullField) += '\t';
  };
  for (size_t i = 0; i < changes_.entries().size(); ++i) {
    const NetChanges::Entry& entry = changes_.entries()[i];
    append_start(i, entry.old, entry.row ? 'c' : 'd', {entry.closed_us, entry.from_us, 0});
    lines.append(entry.old == NetChanges::Old::kNone ? no_key : entry.old_key) += '\t';
    AppendRow(entry.row ? *entry.row : no_row, &lines);
  }
  for (const NetChanges::Version& version : changes_.versions()) {
    append_start(version.entry, NetChanges::Old::kNone, 'v', {0, version.from_us, version.to_us});
    lines.append(no_key) += '\t';
    AppendRow(version.row, &lines);
  }
  return lines;
}

std::string StagedChanges::NewValue(size_t column) const {
  const std::string name = "c" + std::to_string(column);
  if (!unchanged_columns_.contains(column)) return "s." + name;
  return "CASE WHEN substr(s.unchanged, " + std::to_string(column + 1) + ", 1) = '1' THEN o." + name + " ELSE s." + name + " END";
}

std::string StagedChanges::QueryOfOldRows(const std::string& candidates, const std::string& columns) const {
  const std::string stored = "(SELECT * FROM " + candidates + " WHERE " + condition_ + ")";
  const SourceTable& table = changes_.table();
  const std::vector<size_t> key = IdentifyingColumns(table);
  std::string same_key, stored_key, staged_key;
  for (size_t i = 0; i < key.size(); ++i) {
    std::string left = FormatSql("r.{}", SqlName(table.columns[key[i]].name)), right = "s.k" + std::to_string(i);
    if (table.key.empty()) {
      left = IdentityOf(table_->metadata.fields[i], left);
      right = IdentityOf(table_->metadata.fields[i], right);
    } else {
      left = ComparedKey(table_->metadata.fields[key[i]], left);
      right = ComparedKey(table_->metadata.fields[key[i]], right);
    }
    // With =, the engine skips the row groups that lie outside the range of the keys.
    same_key += (i == 0 ? "" : " AND ") + left + (table.key.empty() ? " IS NOT DISTINCT FROM " : " = ") + right;
    stored_key += (i == 0 ? "" : ", ") + left;
    staged_key += (i == 0 ? "" : ", ") + right;
  }
  const std::string select = "SELECT s.entry, r.tusk_file, r.file_row_number" + columns + " FROM ";
  const std::string wanted = "(SELECT * FROM " + rows_ + " WHERE lookup <> 'n') AS s";
  if (!table.key.empty()) return select + stored + " AS r JOIN " + wanted + " ON " + same_key;
  // Each entry takes one of the equal rows.
  return select + "(SELECT r.*, row_number() OVER (PARTITION BY " + stored_key + ") AS \"tusk copy\" FROM " + stored +
         " AS r SEMI JOIN " + wanted + " ON " + same_key + ") AS r JOIN (SELECT *, row_number() OVER (PARTITION BY " +
         staged_key + ") AS \"tusk copy\" FROM " + wanted + ") AS s ON " + same_key + " AND r.\"tusk copy\" = s.\"tusk copy\"";
}

Status StagedChanges::ApplyTo(const warehouse::Target& table, const std::string& condition, const Store& store) const {
  StagedChanges all = *this;
  all.searched_ = table;
  all.condition_ = condition;
  // PostgreSQL leaves out only large values.
  if (rows_with_unchanged_ > kMaxLargeRowsAtOnce) return all.ApplyByFile(store);
  const warehouse::Transaction before = workspace_.context().transaction;
  Status stored = store(table, all);
  if (stored.ok() || sql::FromStatus(stored).code != sql::sqlstate::kOutOfMemory) return stored;
  workspace_.context().transaction = before;
  return all.ApplyByFile(store);
}

// The log does not tell how large the old rows are, but a file has a bounded size.
Status StagedChanges::ApplyByFile(const Store& store) const {
  warehouse::Context& context = workspace_.context();
  const std::vector<tables::DataFile>& files = searched_.snapshot->files;
  TUSK_ASSIGN(const std::string places,
              workspace_.Keep("places", QueryOfOldRows(warehouse::StoredRows(context, searched_, files), "")));
  TUSK_TRY(CheckFoundOnce(places));
  const auto store_part = [&](std::vector<tables::DataFile> searched, const Sql& url) -> Status {
    StagedChanges part = *this;
    part.files_ = std::move(searched);
    TUSK_ASSIGN(
        part.rows_,
        workspace_.Keep(
            "part", FormatSql("SELECT s.* FROM {} AS s LEFT JOIN {} AS p USING (entry) WHERE p.tusk_file IS NOT DISTINCT FROM {}",
                              RawSql(rows_), RawSql(places), url)));
    TUSK_ASSIGN(const warehouse::Target table, workspace_.Reload(searched_));
    return store(table, part);
  };
  TUSK_ASSIGN(const auto urls, warehouse::ReadAllRows(context, "SELECT DISTINCT tusk_file FROM " + places));
  for (const tables::DataFile& file : files) {
    const std::string url = warehouse::UrlOfFile(searched_, file);
    if (std::ranges::count(urls, std::vector<engine::Cell>{url}) > 0) TUSK_TRY(store_part({file}, SqlString(url)));
  }
  return store_part({}, RawSql("NULL"));
}

Result<std::string> StagedChanges::Candidates(sql::warehouse::TemporaryTables& queries) const {
  const SourceTable& table = changes_.table();
  if (files_ || table.key.empty())
    return warehouse::StoredRows(queries.context(), searched_, files_.value_or(searched_.snapshot->files));
  std::vector<sql::warehouse::LookupKey> keys;
  for (size_t i = 0; i < table.key.size(); ++i)
    keys.push_back({SqlName(table.columns[table.key[i]].name).sql(), "k" + std::to_string(i)});
  return workspace_.indexes().Candidates(queries, searched_, std::move(keys), rows_ + " WHERE lookup <> 'n'");
}

Result<std::string> StagedChanges::FindOldRows(bool wants_all_values, std::string columns) const {
  const SourceTable& table = changes_.table();
  for (size_t i = 0; i < table.columns.size(); ++i) {
    if (wants_all_values || unchanged_columns_.contains(i))
      columns += FormatSql(", r.{} AS c{}", SqlName(table.columns[i].name), i);
  }
  sql::warehouse::TemporaryTables queries(workspace_.context());
  TUSK_ASSIGN(const std::string candidates, Candidates(queries));
  TUSK_ASSIGN(const std::string found, workspace_.Keep("old", QueryOfOldRows(candidates, columns)));
  TUSK_TRY(CheckFoundOnce(found));
  if (!files_ && !table.key.empty()) TUSK_TRY(workspace_.indexes().NoteFoundRows(workspace_.context(), searched_, found));
  return found;
}

Status StagedChanges::CheckFoundOnce(const std::string& found) const {
  const std::string miscounted =
      "SELECT s.entry FROM " + rows_ + " AS s LEFT JOIN " + found +
      " AS o USING (entry) WHERE s.lookup <> 'n' GROUP BY s.entry, s.lookup HAVING count(o.tusk_file) > 1 OR "
      "(count(o.tusk_file) = 0 AND s.lookup = 'r') LIMIT 1";
  TUSK_ASSIGN(const auto wrong, warehouse::ReadAllRows(workspace_.context(), miscounted));
  if (wrong.empty()) return OkStatus();
  return MissingRow(changes_.table(),
                    changes_.entries().at(std::strtoull(wrong[0][0].value_or("").c_str(), nullptr, 10)).old_key);
}

Status ExplainMisfit(Workspace& workspace, const warehouse::Target& table, const SourceTable& source, std::string_view lines,
                     const Status& error) {
  if (!IsErrorOfTable(error) || lines.empty()) return error;
  while (lines.find('\n') + 1 < lines.size()) {
    size_t half = lines.find('\n', lines.size() / 2) + 1;
    if (half == lines.size()) half = lines.rfind('\n', lines.size() - 2) + 1;
    const Status loaded = TryToLoad(workspace, table, lines.substr(0, half));
    if (!loaded.ok() && !IsErrorOfTable(loaded)) return loaded;
    lines = loaded.ok() ? lines.substr(half) : lines.substr(0, half);
  }
  lines.remove_suffix(1);
  const std::vector<std::string_view> fields = SplitCopyFields(lines);
  for (size_t i = 0; i < fields.size(); ++i) {
    const Status loaded =
        TryToLoad(workspace, WithFields(table, {table.snapshot->metadata.fields[i]}), std::string(fields[i]) + "\n");
    if (loaded.ok()) continue;
    if (!IsErrorOfTable(loaded)) return loaded;
    return Misfit(source, i, lines, sql::FromStatus(loaded));
  }
  return error;
}

Status Misfit(const SourceTable& source, size_t index, std::string_view line, const sql::SqlError& cause) {
  const std::string& column = source.columns[index].name;
  return sql::Refuse(cause.code,
                     "column \"" + column + "\" cannot store its value in the row " +
                         DescribeKey(source, KeyOfLine(source, line)) + ": " + cause.message,
                     "Add the column to the list of ALTER SUBSCRIPTION ... SET (text_columns = '" + source.name.Text() + "." +
                         column + "'), or correct the value and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION.");
}

}  // namespace tusk::databases::capture
