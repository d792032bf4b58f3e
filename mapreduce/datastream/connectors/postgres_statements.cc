#include "mapreduce/datastream/connectors/postgres_statements.h"

#include <algorithm>
#include <unordered_set>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/csv_record.h"
#include "common/text/sql_quoting.h"

namespace tusk::stream {
namespace {

constexpr std::string_view kPostgresChangeType = "_change_type";
// The protocol counts parameters in 16 bits. A row that exceeds the bytes goes alone.
constexpr size_t kMaxPostgresParameters = 65'535, kMaxPostgresRows = 500, kMaxPostgresBytes = 4 << 20;

void AppendListItem(std::string_view item, std::string* list) { list->append(list->empty() ? "" : ", ").append(item); }

Result<bool> ChangeDeletes(const PostgresValue& change_type) {
  const std::string change = text::ToLower(change_type.value_or("upsert"));
  if (change == "delete" || change == "update_preimage") return true;
  if (change == "upsert" || change == "insert" || change == "update_postimage") return false;
  return InvalidArgument("its _change_type is " + QuoteJson(*change_type) +
                         ", and none of upsert, insert, update_postimage, update_preimage and delete");
}

}  // namespace

Result<PostgresStatements> PostgresStatements::Make(std::string table, const std::vector<std::string>& columns,
                                                    const std::vector<std::string>& key) {
  PostgresStatements made;
  made.table_ = std::move(table);
  for (size_t i = 0; i < columns.size(); ++i) {
    if (columns[i].empty() || columns[i].find('\0') != std::string::npos)
      return InvalidArgument(QuoteJson(columns[i]) + " is no name of a column");
    if (std::ranges::count(columns, columns[i]) > 1) return InvalidArgument("the column " + columns[i] + " is named twice");
    if (!key.empty() && columns[i] == kPostgresChangeType) {
      made.change_type_field_ = i;
    } else {
      made.quoted_columns_.push_back(text::QuoteSqlName(columns[i]));
    }
  }
  if (made.quoted_columns_.empty()) return InvalidArgument("no column is named; name one for each field of the records");
  for (const std::string& name : key) {
    const auto column = std::ranges::find(made.quoted_columns_, text::QuoteSqlName(name));
    if (column == made.quoted_columns_.end())
      return InvalidArgument("the upsert key has the column " + name + ", which the records do not have");
    made.key_.push_back(static_cast<size_t>(column - made.quoted_columns_.begin()));
  }
  return made;
}

Result<PostgresRow> PostgresStatements::Parse(uint64_t index, std::string_view record) const {
  if (record.find('\0') != record.npos) return InvalidArgument("it has a NUL character, which PostgreSQL cannot store in text");
  text::CsvRecord fields;
  const text::CsvParse parse = text::ParseCsvRecord(record, {.cr_ends_record = false}, &fields);
  if (!parse.ok() || parse.bytes < record.size()) return InvalidArgument("it is not one row of CSV");
  const size_t columns = quoted_columns_.size() + (change_type_field_ ? 1 : 0);
  if (fields.size() != columns)
    return InvalidArgument("it has " + std::to_string(fields.size()) + " fields for " + std::to_string(columns) + " columns");
  PostgresRow row{index, record};
  row.values.reserve(columns);
  for (size_t i = 0; i < columns; ++i) {
    PostgresValue value;
    if (!fields[i].IsMissing()) value = fields[i].Unescaped();
    if (change_type_field_ == i) {
      TUSK_ASSIGN(row.deletes, ChangeDeletes(value));
    } else {
      row.values.push_back(std::move(value));
    }
  }
  for (const size_t column : key_) {
    // A unique index takes any number of NULLs, so such rows would pile up instead of replacing each other.
    if (!row.values[column]) return InvalidArgument("its key column " + quoted_columns_[column] + " is NULL");
  }
  return row;
}

// One statement cannot change a row twice. Keys that are equal but spelled differently make it fail, and the sink then splits it.
std::vector<const PostgresRow*> PostgresStatements::LastOfEachKey(std::span<const PostgresRow> rows) const {
  std::vector<const PostgresRow*> kept;
  std::unordered_set<std::string> seen;
  for (auto row = rows.rbegin(); row != rows.rend(); ++row) {
    std::string key;
    for (const size_t column : key_) key.append(*row->values[column]).push_back('\0');
    if (key_.empty() || seen.insert(std::move(key)).second) kept.push_back(&*row);
  }
  std::ranges::reverse(kept);
  return kept;
}

std::vector<PostgresStatement> PostgresStatements::Write(std::span<const PostgresRow> rows) const {
  const std::vector<const PostgresRow*> kept = LastOfEachKey(rows);
  const size_t max_rows = std::clamp<size_t>(kMaxPostgresParameters / quoted_columns_.size(), 1, kMaxPostgresRows);
  std::vector<PostgresStatement> statements;
  for (size_t next = 0; next < kept.size();) {
    PostgresStatement& statement = statements.emplace_back();
    const bool deletes = kept[next]->deletes;
    const size_t end = std::min(kept.size(), next + max_rows);
    std::string tuples;
    for (size_t bytes = 0; next < end && kept[next]->deletes == deletes && bytes < kMaxPostgresBytes; ++next) {
      tuples += tuples.empty() ? "(" : ", (";
      for (size_t i = 0; i < (deletes ? key_.size() : quoted_columns_.size()); ++i) {
        statement.parameters.push_back(kept[next]->values[deletes ? key_[i] : i]);
        tuples.append(i == 0 ? "$" : ", $").append(std::to_string(statement.parameters.size()));
        if (deletes && i < key_types_.size() && !key_types_[i].empty()) tuples.append("::").append(key_types_[i]);
      }
      tuples += ")";
      bytes += kept[next]->record.size();
    }
    statement.sql = Sql(deletes, tuples);
  }
  return statements;
}

std::string PostgresStatements::Probe() const {
  const auto explain = [this](bool deletes) {
    std::string nulls;
    for (size_t i = 0; i < (deletes ? key_.size() : quoted_columns_.size()); ++i) AppendListItem("NULL", &nulls);
    return "EXPLAIN " + Sql(deletes, "(" + nulls + ")");
  };
  return explain(false) + (change_type_field_ ? "; " + explain(true) : "");
}

std::string PostgresStatements::Sql(bool deletes, const std::string& tuples) const {
  std::string columns, key, updates;
  for (const size_t column : key_) AppendListItem(quoted_columns_[column], &key);
  if (deletes) return "DELETE FROM " + table_ + " WHERE (" + key + ") IN (" + tuples + ")";
  for (size_t i = 0; i < quoted_columns_.size(); ++i) {
    AppendListItem(quoted_columns_[i], &columns);
    if (std::ranges::count(key_, i) == 0) AppendListItem(quoted_columns_[i] + " = excluded." + quoted_columns_[i], &updates);
  }
  const std::string insert = "INSERT INTO " + table_ + " AS target (" + columns + ") VALUES " + tuples;
  if (key_.empty()) return insert;
  return insert + " ON CONFLICT (" + key + ") DO " + (updates.empty() ? "NOTHING" : "UPDATE SET " + updates);
}

// The codes are those of appendix A of PostgreSQL's manual.
bool IsFaultOfPostgresRow(std::string_view sqlstate, std::string_view routine) {
  // A row security policy and a missing privilege have the same code.
  if (sqlstate == "42501") return routine == "ExecWithCheckOptions";
  // The classes are: cardinality, data, integrity, check option, program limits, and errors that a trigger raises. The last code is
  // a syntax error, which types such as tsquery report for a value.
  for (const std::string_view prefix : {"21", "22", "23", "44", "54", "P0", "42601"}) {
    if (sqlstate.starts_with(prefix)) return true;
  }
  return false;
}

std::string JoinColumnNames(const std::vector<std::string>& names) {
  std::string line;
  for (const std::string& name : names) line.append(line.empty() ? "" : ",").append(text::EncloseInQuotes(name, '"'));
  return line;
}

std::vector<std::string> SplitColumnNames(std::string_view line) {
  text::CsvRecord fields;
  if (!line.empty()) text::ParseCsvRecord(line, {}, &fields);
  std::vector<std::string> names;
  for (const text::CsvField& field : fields) names.push_back(field.Unescaped());
  return names;
}

}  // namespace tusk::stream
