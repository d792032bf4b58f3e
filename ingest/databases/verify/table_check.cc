#include "ingest/databases/verify/table_check.h"

#include <algorithm>
#include <iostream>

#include "common/base/try.h"
#include "common/cli/progress.h"
#include "common/text/ascii.h"
#include "ingest/databases/verify/comparison.h"

namespace tusk::databases {
namespace {

// An import writes names in lower case.
const Column* FindCheckedColumn(const std::vector<Column>& columns, const std::string& name) {
  auto found = std::ranges::find(columns, name, &Column::name);
  if (found == columns.end())
    found = std::ranges::find_if(columns, [&](const Column& column) { return text::EqualsIgnoreCase(column.name, name); });
  return found == columns.end() ? nullptr : &*found;
}

std::string MysqlText(const std::string& name, const Column& column) {
  const std::string& type = column.source_type;
  if (type.starts_with("bit")) return "conv(hex(" + name + "), 16, 10)";
  if (type == "geometry") return "ST_AsText(" + name + ")";
  // The server writes only six digits of a float, and only the declared decimals of a double(M,D).
  return type.starts_with("float") || type.starts_with("double") ? name + " * 1e0" : name;
}

std::string PostgresText(const std::string& name, const Column& column, const Column& copy, const TableCheck& check) {
  if (copy.type == "text" && column.type != "text" && !check.has_output_texts) return name + "::text";
  return "CASE WHEN num_nulls(" + name + ") = 0 THEN concat(" + name + ") END";
}

// Such a date has no value in Tusk, and is imported as NULL.
bool IsZeroDateText(std::string_view value) {
  return value.size() >= 10 && (value.substr(4, 3) == "-00" || value.substr(7, 3) == "-00");
}

struct ColumnPlan {
  ComparedColumns names;
  Selection source, copy;
  std::vector<ValueForm> source_forms, copy_forms;
  std::vector<size_t> mysql_dates;
  std::string absent;
};

Result<ColumnPlan> PlanColumns(Connection& source, Connection& gateway, const TableCheck& check) {
  TUSK_ASSIGN(const TableDescription theirs, source.Describe(check.source));
  ColumnPlan plan;
  plan.copy.from = gateway.Table(check.copy);
  TUSK_ASSIGN(const std::vector<Column> ours, gateway.DescribeColumns(plan.copy.from));
  std::vector<Column> chosen = check.columns.empty() ? theirs.columns : std::vector<Column>();
  for (const std::string& name : check.columns) {
    const Column* const column = FindCheckedColumn(theirs.columns, name);
    if (column == nullptr) return InvalidArgument("the source has no column " + name);
    chosen.push_back(*column);
  }
  for (const std::string& name : check.skipped_columns) {
    if (const Column* const skipped = FindCheckedColumn(theirs.columns, name)) std::erase(chosen, *skipped);
  }
  const bool is_mysql = source.driver() == Driver::kMysql, is_odbc = source.driver() == Driver::kOdbc;
  std::string list;
  for (const Column& column : chosen) {
    const Column* const copy = FindCheckedColumn(ours, column.name);
    if (copy == nullptr) {
      plan.absent += (plan.absent.empty() ? "" : ", ") + column.name;
      continue;
    }
    const std::string name = source.Name(column.name), alias = "c" + std::to_string(plan.copy.columns.size());
    const bool is_text = copy->type == "text";
    if (is_mysql && !is_text && (column.type == "date" || column.type.starts_with("timestamp")))
      plan.mysql_dates.push_back(plan.copy.columns.size());
    list += (list.empty() ? "" : ", ") + (is_mysql ? MysqlText(name, column) : PostgresText(name, column, *copy, check)) +
            " AS " + alias;
    // MySQL's hex() and concat() return NULL for a result above max_allowed_packet, so bytes are read as they are.
    const bool is_blob = is_mysql && (column.type == "bytea" || copy->type == "bytea");
    const bool is_stamp = is_mysql && column.source_type == "timestamp";
    plan.source.columns.push_back(is_odbc ? Column{column.name, is_text ? "text" : column.type, column.source_type}
                                          : Column{alias, "text",
                                                   is_blob    ? "blob"
                                                   : is_stamp ? "timestamp"
                                                              : "text"});
    plan.copy.columns.push_back(*copy);
    plan.names.names.push_back(column.name);
    plan.source_forms.push_back(is_mysql && column.type == "real" ? ValueForm::kDouble : ValueFormOf(column.type));
    plan.copy_forms.push_back(ValueFormOf(is_text ? column.type : copy->type));
  }
  const std::string table = (check.is_only ? "ONLY " : "") + source.Table(check.source);
  const std::string where = check.where.empty() ? "" : " WHERE (" + check.where + "\n)";
  plan.source.from = "(SELECT " + (is_odbc ? "*" : list) + " FROM " + table + where + ") compared";
  for (const std::string& name : check.key.empty() ? theirs.key : check.key) {
    const Column* const column = FindCheckedColumn(plan.copy.columns, name);
    if (column == nullptr && !check.key.empty()) return InvalidArgument("--key names " + name + ", which is not compared");
    // A part of the primary key does not identify a row.
    if (column == nullptr) {
      plan.names.key.clear();
      break;
    }
    plan.names.key.push_back(static_cast<size_t>(column - plan.copy.columns.data()));
  }
  return plan;
}

}  // namespace

Result<bool> CheckTable(Connection& source, Connection& gateway, const TableCheck& check, size_t max_lines) {
  const std::string title = (check.copy.schema.empty() ? "" : check.copy.schema + ".") + check.copy.name;
  TUSK_ASSIGN(const ColumnPlan plan, PlanColumns(source, gateway, check));
  if (!plan.absent.empty()) {
    std::cout << title << ": NOT EQUAL, the copy lacks the columns " << plan.absent << '\n';
    return false;
  }
  if (plan.copy.columns.empty()) return FailedPrecondition("the table has no columns to compare");
  cli::Progress progress(
      {.label = "rows read of " + title, .unit = cli::ProgressUnit::kItems, .enabled = cli::StdErrIsTerminal()});
  uint64_t zero_dates = 0;
  const auto read_source = [&](const RowHandler& take) {
    constexpr uint64_t kRowsPerReport = 4096;
    uint64_t rows = zero_dates = 0;
    std::vector<Field> fields;
    Status read = source.ReadRows(plan.source, [&](Row row) {
      if (++rows % kRowsPerReport == 0) progress.Add(kRowsPerReport);
      fields.assign(row.begin(), row.end());
      for (const size_t column : plan.mysql_dates) {
        if (!IsZeroDateText(fields[column].value_or(""))) continue;
        fields[column].reset();
        ++zero_dates;
      }
      return take(fields);
    });
    progress.Add(rows % kRowsPerReport);
    return read;
  };
  const auto read_copy = [&](const RowHandler& take) { return gateway.ReadRows(plan.copy, take); };
  TUSK_ASSIGN(const Comparison comparison,
              CompareRows(plan.names, {read_source, plan.source_forms}, {read_copy, plan.copy_forms}));
  progress.Finish();
  std::cout << ComparisonReport(title, comparison, max_lines);
  if (zero_dates > 0) std::cout << "  dates such as 0000-00-00 that count as NULL: " << zero_dates << '\n';
  std::cout.flush();
  return comparison.differences.empty();
}

}  // namespace tusk::databases
