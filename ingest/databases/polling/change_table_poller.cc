// Polls a change table, into which triggers write the keys of changed rows. Each key is looked up in the table as it is now, so
// neither the order of the changes nor a repetition matters.
//
// After Tusk's commit, exactly the entries that were read are deleted. One with a lower number may have been committed since.
#include <algorithm>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/polling/table_poller.h"

namespace tusk::databases::polling {
namespace {

class ChangeTablePoller final : public TablePoller {
 public:
  explicit ChangeTablePoller(const PollingOptions& options) : options_(options) {}

  Result<bool> Poll(Connection& connection, const PolledTable& table, PolledChanges& changes) override {
    const std::vector<size_t>& key = table.copy.key;
    const auto take = [&](Row joined) {
      if (entries_.size() == kMaxPolledRows) return OkStatus();
      if (!joined[0]) return FailedPrecondition("the change table of " + table.copy.name.Text() + " has a change_id of NULL");
      entries_.push_back("change_id = " + connection.Literal(id_, *joined[0]));
      const Row changed_key = joined.subspan(1, key.size()), row = joined.subspan(1 + key.size());
      // An entry without a key stands for TRUNCATE.
      if (!changed_key[0]) {
        changes.CopyAgain(table);
        return OkStatus();
      }
      // A row can be found under another spelling of its key, if the collation ignores case.
      if (!std::ranges::equal(changed_key, key, {}, {}, [&](size_t column) { return row[column]; }))
        TUSK_TRY(changes.Delete(table, changed_key));
      return row[key[0]] ? changes.Upsert(table, row) : OkStatus();
    };
    TUSK_TRY(connection.ReadRows(ChangedRows(connection, table), take));
    return entries_.size() == kMaxPolledRows;
  }

  bool NeedsConfirmation() const override { return !entries_.empty(); }

  Status Confirm(Connection& connection, const PolledTable& table) override {
    const std::string from = ChangeTableOf(connection, table.copy.name, options_);
    return ForEachDisjunction(std::exchange(entries_, {}), [&](const std::string& entries) {
      return connection.Execute("DELETE FROM " + from + " WHERE " + entries);
    });
  }

 private:
  // Selects the entry's number, its key, and the row.
  Selection ChangedRows(const Connection& connection, const PolledTable& table) const {
    Selection selection{"", {id_}};
    std::string list = FormatSql("c.change_id AS {}", connection.NameArgument(id_.name)), on;
    const auto add = [&](const std::string& side, Column column) {
      const std::string alias = "c" + std::to_string(selection.columns.size());
      list += FormatSql(", {}{} AS {}", RawSql(side), connection.NameArgument(std::exchange(column.name, alias)),
                        connection.NameArgument(alias));
      selection.columns.push_back(std::move(column));
    };
    for (const size_t index : table.copy.key) {
      const Sql name = connection.NameArgument(table.selection.columns[index].name);
      on += (on.empty() ? "" : " AND ") + FormatSql("t.{} = c.{}", name, name);
      add("c.", table.selection.columns[index]);
    }
    for (const Column& column : table.selection.columns) add("t.", column);
    selection.from = "(SELECT " + list + " FROM " + ChangeTableOf(connection, table.copy.name, options_) + " c LEFT JOIN " +
                     table.selection.from + " t ON " + on + ") changed";
    // ODBC has no common way to limit a query.
    if (connection.driver() != Driver::kOdbc) selection.suffix = "ORDER BY c0 LIMIT " + std::to_string(kMaxPolledRows);
    return selection;
  }

  const PollingOptions options_;
  const Column id_{"c0", "bigint", "bigint"};
  // A condition for each entry of the last poll.
  std::vector<std::string> entries_;
};

}  // namespace

std::unique_ptr<TablePoller> MakeChangeTablePoller(const PollingOptions& options) {
  return std::make_unique<ChangeTablePoller>(options);
}

}  // namespace tusk::databases::polling
