#include "ingest/databases/binlog/column_edits.h"

#include <algorithm>
#include <set>

#include "common/text/ascii.h"
#include "ingest/databases/drivers/type_mapping.h"

namespace tusk::databases::binlog {
namespace {

using EditKind = ColumnEdit::Kind;

bool IsDigits(std::string_view text) { return !text.empty() && text.find_first_not_of("0123456789") == text.npos; }

// The client's character set is not known, and CHAR and ENUM drop trailing spaces.
bool IsPlainText(std::string_view text) {
  return !text.ends_with(' ') && std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

bool EndsClause(const Tokens& in) { return in.at_end() || in.At({",", ";"}); }

bool ReadColumnType(Tokens& in, ColumnEdit& edit) {
  if (!in.At({"TINYINT", "SMALLINT",  "MEDIUMINT", "INT",      "INTEGER",    "BIGINT",     "BOOL",     "BOOLEAN",
              "DECIMAL", "NUMERIC",   "DOUBLE",    "DATE",     "DATETIME",   "TIMESTAMP",  "TIME",     "JSON",
              "UUID",    "CHAR",      "VARCHAR",   "TINYTEXT", "TEXT",       "MEDIUMTEXT", "LONGTEXT", "ENUM",
              "BINARY",  "VARBINARY", "TINYBLOB",  "BLOB",     "MEDIUMBLOB", "LONGBLOB"}))
    return false;
  std::string name = in.Take();
  for (char& c : name) c = text::ToLower(c);
  std::vector<std::string> arguments;
  for (bool has_more = in.Skip({"("}); has_more; has_more = in.Skip({","})) {
    if (in.at_string() != (name == "enum")) return false;
    arguments.push_back(in.Take());
  }
  if (!arguments.empty() && !in.Skip({")"})) return false;
  if (!std::ranges::all_of(arguments, name == "enum" ? IsPlainText : IsDigits)) return false;
  if (name == "enum") edit.labels = arguments;
  if (name == "integer") name = "int";
  if (name.starts_with("bool")) name = "tinyint";
  if (name == "decimal" || name == "numeric") {
    if (arguments.size() != 2 || arguments[0].starts_with('0')) return false;
    name = "decimal(" + arguments[0] + "," + arguments[1] + ")";
  }
  edit.type = MapMysqlType(in.Skip({"UNSIGNED"}) ? name + " unsigned" : name);
  return true;
}

bool IsExactNumberType(const std::string& type) { return IsIntegerType(type) || type.starts_with("numeric"); }

bool ReadDefaultValue(Tokens& in, ColumnEdit& edit) {
  if (in.Skip({"NULL"})) return true;
  if (edit.type == "text") {
    if (!in.at_string()) return false;
    edit.initial = in.Take();
    return IsPlainText(*edit.initial) && (edit.labels.empty() || std::ranges::count(edit.labels, *edit.initial) > 0);
  }
  const std::string sign = in.Skip({"-"}) ? "-" : "";
  if (!in.at_string() && !in.at_word()) return false;
  std::string number = in.Skip({"TRUE"}) ? "1" : in.Skip({"FALSE"}) ? "0" : in.Take();
  if (in.Skip({"."})) number += "." + in.Take();
  edit.initial = sign + number;
  if (IsIntegerType(edit.type)) return IsDigits(number);
  return IsExactNumberType(edit.type) && IsDigits(number.substr(0, 1)) && FitsColumn(edit.type, number);
}

bool ReadColumnDefinition(Tokens& in, ColumnEdit& edit) {
  if (!ReadColumnType(in, edit)) return false;
  // A TIMESTAMP may get the current time by default.
  edit.is_nullable = edit.type != "timestamp with time zone";
  while (!EndsClause(in)) {
    if (in.At({"NOT", "NULL"})) {
      edit.is_nullable = !in.Skip({"NOT"});
      if (!in.Skip({"NULL"})) return false;
    } else if (in.Skip({"DEFAULT"})) {
      if (!ReadDefaultValue(in, edit)) return false;
    } else if (in.Skip({"COMMENT"})) {
      in.Take();
    } else if (in.Skip({"FIRST"})) {
      edit.after = "";
    } else if (in.Skip({"AFTER"})) {
      edit.after = in.Take();
    } else {
      return false;
    }
  }
  if (edit.is_nullable || edit.initial) return true;
  if (IsExactNumberType(edit.type)) edit.initial = "0";
  if (edit.type == "text") edit.initial = edit.labels.empty() ? "" : edit.labels.front();
  return edit.initial.has_value();
}

// Skips the word COLUMN.
bool AtColumnName(Tokens& in) {
  const bool is_other = !in.Skip({"COLUMN"}) && in.At({"CHECK", "CONSTRAINT", "FOREIGN", "INDEX", "KEY", "PARTITION", "PERIOD",
                                                       "PRIMARY", "SYSTEM", "VECTOR"});
  return !is_other && in.at_name() && !in.At({"IF"});
}

bool ReadColumnEdit(Tokens& in, ColumnEdit& edit) {
  if (in.Skip({"ADD"})) {
    if (in.At({"PARTITION"})) return true;
    if (!AtColumnName(in)) return false;
    edit = {.kind = EditKind::kAdd, .name = in.Take()};
    return ReadColumnDefinition(in, edit);
  }
  if (in.Skip({"DROP"})) {
    if (!AtColumnName(in)) return false;
    edit = {.kind = EditKind::kDrop, .old_name = in.Take()};
    return EndsClause(in);
  }
  if (in.Skip({"RENAME"})) {
    if (!in.At({"COLUMN"}) || !AtColumnName(in)) return false;
    edit = {.kind = EditKind::kRename, .old_name = in.Take()};
    in.Skip({"TO"});
    edit.name = in.Take();
    return EndsClause(in);
  }
  if (in.At({"MODIFY", "CHANGE"})) {
    const bool has_new_name = text::EqualsIgnoreCase(in.Take(), "CHANGE");
    if (!AtColumnName(in)) return false;
    edit = {.kind = EditKind::kRelabel, .old_name = in.Take()};
    edit.name = has_new_name ? in.Take() : edit.old_name;
    return ReadColumnDefinition(in, edit) && !edit.labels.empty() && !edit.after;
  }
  if (!in.Skip({"ALTER"}) || !AtColumnName(in)) return false;
  edit.old_name = in.Take();
  return in.Skip({"SET", "DROP"}) && in.At({"DEFAULT"});
}

}  // namespace

std::optional<ColumnEdit> ParseColumnEdit(Tokens in) {
  ColumnEdit edit;
  if (!ReadColumnEdit(in, edit) || !IsPlainText(edit.name) || !IsPlainText(edit.old_name)) return std::nullopt;
  return edit;
}

std::optional<size_t> FindColumn(const std::vector<capture::SourceColumn>& columns, std::string_view name) {
  for (size_t i = 0; i < columns.size(); ++i) {
    if (text::EqualsIgnoreCase(columns[i].name, name)) return i;
  }
  return std::nullopt;
}

// All clauses name old columns as they were before the statement, except that AFTER has a new name.
std::optional<EditedTable> ApplyColumnEdits(const capture::SourceTable& table, const std::vector<ColumnEdit>& edits) {
  EditedTable edited{.table = capture::WithPlacesAsIds(table)};
  std::vector<capture::SourceColumn>& columns = edited.table.columns;
  std::set<size_t> named;
  for (const ColumnEdit& edit : edits) {
    if (edit.old_name.empty()) continue;
    const std::optional<size_t> place = FindColumn(table.columns, edit.old_name);
    if (!place || (edit.kind == EditKind::kRelabel && columns[*place].type != edit.type)) return std::nullopt;
    // MariaDB applies a further clause for a name to the column that the statement adds.
    if (!named.insert(*place).second) return std::nullopt;
    if (edit.kind != EditKind::kNone) columns[*place].name = edit.name;
  }
  std::erase_if(columns, [](const capture::SourceColumn& column) { return column.name.empty(); });
  for (const ColumnEdit& edit : edits) {
    if (edit.kind != EditKind::kAdd) continue;
    const std::optional<size_t> before = FindColumn(columns, edit.after.value_or(""));
    if (FindColumn(columns, edit.name) || (!before && !edit.after.value_or("").empty())) return std::nullopt;
    const size_t place = before ? *before + 1 : edit.after ? 0 : columns.size();
    const auto id = static_cast<int64_t>(table.columns.size() + columns.size()) + 1;
    columns.insert(columns.begin() + static_cast<ptrdiff_t>(place), {edit.name, edit.type, id});
    if (edit.initial) edited.initial_values[edit.name] = *edit.initial;
  }
  for (size_t& place : edited.table.key) {
    const auto moved = std::ranges::find(columns, static_cast<int64_t>(place) + 1, &capture::SourceColumn::id);
    if (moved == columns.end()) return std::nullopt;
    place = static_cast<size_t>(moved - columns.begin());
  }
  return edited;
}

}  // namespace tusk::databases::binlog
