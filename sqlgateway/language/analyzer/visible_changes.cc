#include "sqlgateway/language/analyzer/visible_changes.h"

#include <algorithm>
#include <cctype>
#include <optional>
#include <span>
#include <utility>

#include "common/text/sql_template.h"

namespace tusk::sql::analyzer {
namespace {

std::optional<SqlError> RefusalOfVolatileRead(std::span<const TableRead> reads, const std::vector<TableRead>& changed) {
  for (const TableRead& read : reads) {
    if (read.volatile_function.empty() || std::ranges::count(changed, read.table, &TableRead::table) == 0) continue;
    return SqlError{std::string(sqlstate::kNotSupported),
                    "volatile function " + read.volatile_function + " cannot read \"" + read.table.name +
                        "\" while the statement changes it row by row",
                    "",
                    "If the function need not see the changes, declare it STABLE. Otherwise change one row per statement, or "
                    "number the rows with a sequence or row_number()."};
  }
  return std::nullopt;
}

// The engine's name of a table may have a suffix within its quotes.
bool NamesTable(const std::string& sql, const TableRead& table) {
  std::string opening = SqlName(table.table.name).sql();
  opening.pop_back();
  for (size_t at = sql.find(opening); at != std::string::npos; at = sql.find(opening, at + 1)) {
    const auto next = static_cast<unsigned char>(sql[at + opening.size()]);
    if (next == '"' || std::iscntrl(next) != 0) return true;
  }
  return false;
}

}  // namespace

void NoteReads(Analysis& analysis, const Relation& relation) {
  for (TableRead read : relation.tables) {
    if (read.volatile_function.empty()) read.volatile_function = analysis.volatile_function;
    analysis.reads.push_back(std::move(read));
  }
}

Status VolatileReads::Refuse() const {
  const auto refusal = RefusalOfVolatileRead(std::span(scope_.analysis.reads).subspan(first_), changed_.tables);
  return refusal ? ToStatus(*refusal) : OkStatus();
}

std::string VolatileReads::ForOneRowOnly(std::string sql) const {
  const auto refusal = RefusalOfVolatileRead(std::span(scope_.analysis.reads).subspan(first_), changed_.tables);
  if (!refusal) return sql;
  return FormatSql("(CASE WHEN count(*) OVER () > 1 THEN error({}) ELSE {} END)", SqlString(EncodeSqlError(*refusal)),
                   RawSql(sql));
}

Status CheckDefaultsIn(const Scope& scope, const Relation& changed, std::string_view sql) {
  for (const RelationColumn& column : changed.columns) {
    const auto is_read = [&column](const TableRead& table) { return NamesTable(column.default_sql, table); };
    if (!HasSubquery({column.default_sql}) || std::ranges::none_of(changed.tables, is_read) ||
        sql.find(column.default_sql) == sql.npos)
      continue;
    return Unsupported(
        scope, "the default of column \"" + column.name + "\" cannot read its table while the statement changes it row by row",
        -1, "Insert one row per statement, give the column a value, or number the rows with a sequence.");
  }
  return OkStatus();
}

Status CheckVolatileReadsOfSteps(const Analysis& analysis) {
  const std::span<const TableRead> reads(analysis.reads);
  for (const ChangeOfTable& change : analysis.changes) {
    for (const auto others : {reads.first(change.first_read), reads.subspan(change.end_read)}) {
      if (const auto refusal = RefusalOfVolatileRead(others, change.tables)) return ToStatus(*refusal);
    }
  }
  return OkStatus();
}

}  // namespace tusk::sql::analyzer
