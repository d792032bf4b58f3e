#include "ingest/databases/capture/postgres/postgres_snapshot.h"

#include <algorithm>
#include <map>
#include <thread>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/capture/postgres/publication.h"

namespace tusk::databases::capture {
namespace {

constexpr auto kPatiently = PostgresSession::Wait::kPatiently;
constexpr std::chrono::milliseconds kPatienceWithWriters{2000}, kWriterPollInterval{20};
constexpr int64_t kLargeTableBytes = 32 << 20;

std::string FromItemOf(const PublishedTable& published) {
  return (published.is_partitioned ? "" : "ONLY ") +
         FormatSql("{}.{}", SqlName(published.table.name.schema), SqlName(published.table.name.name));
}

class PostgresSnapshot final : public SourceSnapshot {
 public:
  Status Take(const Address& address, const std::vector<std::string>& publications, const std::vector<TableName>& tables) {
    TUSK_ASSIGN(session_, PostgresSession::Open(address, PostgresSession::Use::kQueries));
    TUSK_TRY(Import(address));
    TUSK_ASSIGN(PublishedTables published, ReadPublishedTables(*session_, publications));
    for (const auto& [oid, table] : published) {
      if (std::ranges::count(tables, table.table.name) == 0) continue;
      // Unlike LOCK TABLE, this needs no privilege on columns that are not published. Copy reports a refusal.
      const Status locked = Guarded(
          [&, from = FromItemOf(table)] { return session_->Query("SELECT FROM " + from + " LIMIT 0", kPatiently).status(); });
      if (locked.code() != Code::kFailedPrecondition) TUSK_TRY(locked);
    }
    TUSK_ASSIGN(published, ReadPublishedTables(*session_, publications));
    for (const auto& [oid, table] : published) tables_[table.table.name] = table;
    return OkStatus();
  }

  std::string position() const override { return position_; }

  Result<Table> Describe(const TableName& table) override {
    const auto found = tables_.find(table);
    if (found == tables_.end()) return NotFound(table.Text() + " is not published");
    if (found->second.is_rewritten) return Aborted(table.Text() + " has been truncated or rewritten while its copy began");
    return Table{found->second.table, found->second.revision.Text(), found->second.provenance};
  }

  Status Copy(const SourceTable& table, const std::function<Status(Row)>& take) override {
    const PublishedTable& published = tables_.at(table.name);
    std::string columns;
    for (const SourceColumn& column : table.columns) columns += (columns.empty() ? "" : ", ") + text::QuoteSqlName(column.name);
    const std::string where = published.row_filter.empty() ? "" : " WHERE " + published.row_filter;
    std::vector<Field> fields;
    std::vector<Value> row;
    Status taken;
    const auto take_line = [&](std::span<char> line) {
      // The rest of a table that has failed is skipped, so that the snapshot stays for the others.
      if (!taken.ok()) return taken.code() == Code::kFailedPrecondition ? OkStatus() : taken;
      SplitCopyLine(line, fields);
      if (fields.size() != table.columns.size()) return Corruption("a row of " + table.name.Text() + " has other columns");
      row.clear();
      for (const Field& field : fields) row.push_back(field ? Value{Value::Kind::kText, *field} : Value{});
      taken = take(row);
      return OkStatus();
    };
    const Status copied = Guarded([&] {
      return session_->CopyOut("COPY (SELECT " + columns + " FROM " + FromItemOf(published) + where + ") TO STDOUT", take_line);
    });
    if (copied.code() == Code::kFailedPrecondition)
      return FailedPrecondition(copied.message() + "; when that is fixed, run ALTER SUBSCRIPTION ... REFRESH PUBLICATION");
    return copied.ok() ? taken : copied;
  }

 private:
  // The slot ends with its connection.
  Status Import(const Address& address) {
    TUSK_ASSIGN(const auto exporter, PostgresSession::Open(address, PostgresSession::Use::kReplication));
    const std::string slot = "tusk_copy_" + std::to_string(SecureRandom64());
    TUSK_ASSIGN(const auto rows,
                exporter->Query("CREATE_REPLICATION_SLOT " + slot + " TEMPORARY LOGICAL pgoutput EXPORT_SNAPSHOT", kPatiently));
    if (rows.size() != 1 || rows[0].size() < 3) return Corruption(DisplayName(address) + " has not told the slot's snapshot");
    position_ = rows[0][1];
    return session_
        ->Query(FormatSql("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET TRANSACTION SNAPSHOT {}", SqlString(rows[0][2])))
        .status();
  }

  // Keeps the transaction usable if the server refuses the work.
  Status Guarded(const std::function<Status()>& work) {
    TUSK_TRY(session_->Query("SAVEPOINT work").status());
    Status done = work();
    if (done.ok() || done.code() == Code::kFailedPrecondition)
      TUSK_TRY(session_->Query(done.ok() ? "RELEASE work" : "ROLLBACK TO work; RELEASE work").status());
    return done;
  }

  std::unique_ptr<PostgresSession> session_;
  std::string position_;
  std::map<TableName, PublishedTable> tables_;
};

}  // namespace

Result<std::unique_ptr<SourceSnapshot>> TakePostgresSnapshot(const Address& address, const std::vector<std::string>& publications,
                                                             const std::vector<TableName>& tables) {
  auto snapshot = std::make_unique<PostgresSnapshot>();
  TUSK_TRY(snapshot->Take(address, publications, tables));
  return std::unique_ptr<SourceSnapshot>(std::move(snapshot));
}

Result<bool> HaveWritersEnded(PostgresSession& session, std::string* awaited) {
  const auto deadline =
      std::chrono::steady_clock::now() + (awaited->empty() ? kPatienceWithWriters : std::chrono::milliseconds());
  while (true) {
    const std::string among = awaited->empty() ? "" : FormatSql(" AND transactionid = ANY ({})", SqlString(*awaited));
    TUSK_ASSIGN(const auto rows,
                session.Query("SELECT array_agg(transactionid) FROM pg_locks WHERE locktype = 'transactionid'" + among));
    *awaited = rows.at(0).at(0);
    if (awaited->empty() || std::chrono::steady_clock::now() >= deadline) return awaited->empty();
    std::this_thread::sleep_for(kWriterPollInterval);
  }
}

Result<bool> IsLargePostgresTable(PostgresSession& session, const TableName& table) {
  const std::string query = FormatSql(
      "SELECT sum(pg_table_size(coalesce(relid, c.oid))) > {} FROM (SELECT c.oid FROM pg_class c JOIN pg_namespace n ON n.oid = "
      "relnamespace WHERE nspname = {} AND relname = {} OFFSET 0) c LEFT JOIN pg_partition_tree(c.oid) ON true",
      kLargeTableBytes, SqlString(table.schema), SqlString(table.name));
  TUSK_ASSIGN(const auto rows, session.Query(query, kPatiently));
  return rows.at(0).at(0) == "t";
}

}  // namespace tusk::databases::capture
