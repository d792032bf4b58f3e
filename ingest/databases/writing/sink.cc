#include "ingest/databases/writing/sink.h"

#include "common/base/try.h"
#include "common/text/sql_template.h"

namespace tusk::databases {

std::string JoinColumns(const Connection& connection, const WritePlan& plan, const std::vector<size_t>& positions,
                        std::string_view separator, const std::function<std::string(const std::string&)>& each) {
  std::string joined;
  for (const size_t position : positions)
    joined.append(joined.empty() ? "" : separator).append(each(connection.Name(plan.columns[position].name)));
  return joined;
}

Status RepeatedKey(const WritePlan& plan, const std::vector<std::optional<std::string>>& values) {
  std::string key;
  for (size_t i = 0; i < plan.key.size(); ++i)
    key += (i == 0 ? "" : ", ") + plan.columns[plan.key[i]].name + "=" + values[i].value_or("NULL");
  return InvalidArgument("several rows have the key " + key + "; keep one row for each key");
}

Status CheckStoredRows(uint64_t given, uint64_t stored) {
  if (stored >= given) return OkStatus();
  return FailedPrecondition("the database took only " + std::to_string(stored) + " of " + std::to_string(given) +
                            " rows; look for a trigger, rule or policy of the table that skips rows");
}

Result<WriteCounts> MergeStagedRows(Connection& connection, const WritePlan& plan, uint64_t rows,
                                    const std::function<Result<uint64_t>(const std::string&)>& change) {
  const bool is_postgres = connection.driver() == Driver::kPostgres;
  const std::string staged = std::string(kStagedRows) + " s", target = plan.table + " t";
  const std::string key = JoinColumns(connection, plan, plan.key, ", ", std::identity());
  TUSK_ASSIGN(const QueryResult repeated,
              connection.Query("SELECT " + key + " FROM " + staged + " GROUP BY " + key + " HAVING count(*) > 1 LIMIT 1"));
  if (!repeated.rows.empty()) return RepeatedKey(plan, repeated.rows[0]);

  const std::string match =
      JoinColumns(connection, plan, plan.key, " AND ", [](const std::string& name) { return "t." + name + " = s." + name; });
  const std::string assignments = JoinColumns(connection, plan, plan.others, ", ", [&](const std::string& name) {
    return (is_postgres ? "" : "t.") + name + " = s." + name;
  });
  uint64_t changed = rows;
  if (!assignments.empty()) {
    TUSK_ASSIGN(changed, change(is_postgres ? "UPDATE " + target + " SET " + assignments + " FROM " + staged + " WHERE " + match
                                            : "UPDATE " + target + " JOIN " + staged + " ON " + match + " SET " + assignments));
  }
  const std::string missing = FormatSql(" FROM {} LEFT JOIN {} ON {} WHERE t.{} IS NULL", RawSql(staged), RawSql(target),
                                        RawSql(match), connection.NameArgument(plan.columns[plan.key[0]].name));
  TUSK_ASSIGN(const std::string count, connection.Value("SELECT count(*)" + missing));
  const uint64_t unmatched = std::stoull(count);
  TUSK_TRY(CheckStoredRows(rows - unmatched, changed));
  // MariaDB refuses an INSERT that leaves out a column without a default, even if it has no rows.
  if (plan.mode == WriteMode::kUpdate || unmatched == 0) return WriteCounts{.updated = rows - unmatched, .unmatched = unmatched};
  TUSK_ASSIGN(const uint64_t inserted, change("INSERT INTO " + plan.table + " (" + plan.list + ") " +
                                              (is_postgres ? "OVERRIDING SYSTEM VALUE " : "") + "SELECT s.*" + missing));
  TUSK_TRY(CheckStoredRows(unmatched, inserted));
  return WriteCounts{.inserted = inserted, .updated = rows - inserted};
}

}  // namespace tusk::databases
