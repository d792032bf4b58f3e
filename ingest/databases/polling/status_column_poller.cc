// Polls for the rows whose status is pending. After Tusk's commit it locks them, reads them again, and resets the status of those
// that are unchanged. A row that has changed or is locked stays pending, and comes with the next poll.
#include <algorithm>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/polling/table_poller.h"

namespace tusk::databases::polling {
namespace {

class StatusColumnPoller final : public TablePoller {
 public:
  explicit StatusColumnPoller(const PollingOptions& options) : pending_(options.pending_value), done_(options.done_value) {}

  Result<bool> Poll(Connection& connection, const PolledTable& table, PolledChanges& changes) override {
    Selection selection = table.selection;
    selection.where = Assignment(connection, table, pending_);
    // ODBC has no common way to limit a query.
    if (connection.driver() != Driver::kOdbc) selection.suffix = "LIMIT " + std::to_string(kMaxPolledRows);
    TUSK_TRY(connection.ReadRows(selection, [&](Row row) {
      if (keys_.size() == kMaxPolledRows) return OkStatus();
      keys_.push_back(KeyCondition(connection, table, row));
      hashes_.push_back(HashOfRow(row));
      return changes.Upsert(table, row);
    }));
    return keys_.size() == kMaxPolledRows;
  }

  bool NeedsConfirmation() const override { return !keys_.empty(); }

  Status Confirm(Connection& connection, const PolledTable& table) override {
    std::ranges::sort(hashes_);
    TUSK_TRY(ForEachDisjunction(keys_, [&](const std::string& keys) { return ResetUnchangedRows(connection, table, keys); }));
    keys_.clear();
    hashes_.clear();
    return OkStatus();
  }

 private:
  static std::string Assignment(const Connection& connection, const PolledTable& table, const std::string& value) {
    return FormatSql("{} = {}", connection.NameArgument(table.marker.name), RawSql(connection.Literal(table.marker, value)));
  }

  static std::string KeyCondition(const Connection& connection, const PolledTable& table, Row row) {
    std::string condition;
    for (const size_t index : table.copy.key) {
      const Column& column = table.selection.columns[index];
      condition += (condition.empty() ? "" : " AND ") + FormatSql("{} = {}", connection.NameArgument(column.name),
                                                                  RawSql(connection.Literal(column, row[index].value_or(""))));
    }
    return condition;
  }

  Status ResetUnchangedRows(Connection& connection, const PolledTable& table, const std::string& keys) const {
    const std::string update = "UPDATE " + table.selection.from + " SET ", is_pending = Assignment(connection, table, pending_);
    Selection selection = table.selection;
    selection.where = is_pending + " AND " + keys;
    TUSK_TRY(connection.Begin());
    if (connection.driver() == Driver::kOdbc) {
      TUSK_TRY(connection.Execute(update + is_pending + " WHERE " + selection.where));
    } else {
      // Waiting for a lock could make the application's transaction the victim of a deadlock.
      selection.suffix = "FOR UPDATE SKIP LOCKED";
    }
    std::vector<std::string> unchanged;
    TUSK_TRY(connection.ReadRows(selection, [&](Row row) {
      if (std::ranges::binary_search(hashes_, HashOfRow(row))) unchanged.push_back(KeyCondition(connection, table, row));
      return OkStatus();
    }));
    TUSK_TRY(ForEachDisjunction(unchanged, [&](const std::string& condition) {
      return connection.Execute(update + Assignment(connection, table, done_) + " WHERE " + condition);
    }));
    return connection.Commit();
  }

  const std::string pending_, done_;
  // A condition and a hash for each row of the last poll.
  std::vector<std::string> keys_;
  std::vector<uint64_t> hashes_;
};

}  // namespace

std::unique_ptr<TablePoller> MakeStatusColumnPoller(const PollingOptions& options) {
  return std::make_unique<StatusColumnPoller>(options);
}

}  // namespace tusk::databases::polling
