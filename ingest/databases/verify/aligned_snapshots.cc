#include "ingest/databases/verify/aligned_snapshots.h"

#include <iostream>
#include <thread>

#include "common/base/clock.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/binlog/log_snapshot.h"
#include "ingest/databases/drivers/snapshot.h"
#include "sqlgateway/storage/subscriptions/status.h"

namespace tusk::databases {
namespace {

namespace subscriptions = sql::subscriptions;

constexpr int64_t kHoldMillis = 60'000, kHoldRenewalMillis = 5'000, kFailingPatienceMillis = 30'000;
constexpr int kAlignmentAttempts = 3;

Result<VerifiedSnapshot> TakePostgresSnapshot(const Address& address, const std::vector<TableName>& tables) {
  Address replication = address;
  replication.options["replication"] = "database";
  // The slot ends with this connection.
  TUSK_ASSIGN(const auto slot, Connect(replication));
  TUSK_ASSIGN(const QueryResult created, slot->Query("CREATE_REPLICATION_SLOT tusk_verify_" + std::to_string(SecureRandom64()) +
                                                     " TEMPORARY LOGICAL pgoutput EXPORT_SNAPSHOT"));
  if (created.rows.size() != 1 || created.rows[0].size() < 3) return Corruption("PostgreSQL has not described the new slot");
  TUSK_ASSIGN(Snapshot snapshot, OpenSnapshot(address, {.tables = tables, .exported = created.rows[0][2].value_or("none")}));
  return VerifiedSnapshot{std::move(snapshot.readers[0]), created.rows[0][1].value_or("")};
}

Result<VerifiedSnapshot> TakeMysqlSnapshot(const Address& address, const std::vector<TableName>& tables) {
  TUSK_ASSIGN(binlog::LogSnapshot opened, binlog::LogSnapshot::Open(address, tables));
  const auto snapshot = std::make_shared<binlog::LogSnapshot>(std::move(opened));
  return VerifiedSnapshot{std::shared_ptr<Connection>(snapshot, &snapshot->reader()), snapshot->position(),
                          [snapshot](const TableName& table) { return snapshot->Release(table); }};
}

class SubscriptionHold {
 public:
  SubscriptionHold(dfs::FileSystem& files, std::string folder) : files_(files), folder_(std::move(folder)) {}
  SubscriptionHold(const SubscriptionHold&) = delete;
  // A hold that cannot be removed expires.
  ~SubscriptionHold() {
    if (CheckOwnership().ok()) (void)subscriptions::RemoveHold(files_, folder_).ok();
  }

  // Without a position, returns when the subscription commits nothing more.
  Status StopAt(std::string position) {
    hold_.position = std::move(position);
    const int64_t began_ms = Clock::System().WallMillis();
    int64_t healthy_ms = began_ms;
    for (int64_t renewal_ms = 0;; std::this_thread::sleep_for(std::chrono::milliseconds(50))) {
      const int64_t now_ms = Clock::System().WallMillis();
      if (now_ms >= renewal_ms) {
        if (renewal_ms != 0)
          std::cerr << "waiting for the subscription to " << (hold_.position.empty() ? "pause" : "catch up") << '\n';
        TUSK_TRY(Renew(now_ms));
        renewal_ms = now_ms + kHoldRenewalMillis;
      }
      TUSK_ASSIGN(const auto read, subscriptions::ReadStatus(files_, folder_));
      const subscriptions::SubscriptionStatus status = read.value_or(subscriptions::SubscriptionStatus());
      if (status.hold_token == hold_.token) {
        if (status.hold_state == (hold_.position.empty() ? "held" : "reached")) return OkStatus();
        if (status.hold_state == "passed") return Aborted("the subscription has copied a table meanwhile");
      }
      if (!status.IsExpired(now_ms) && status.state != "failing") healthy_ms = now_ms;
      if (now_ms > healthy_ms + kFailingPatienceMillis)
        return FailedPrecondition(status.error.empty() ? "no gateway runs the subscription"
                                                       : "the subscription fails: " + status.error);
    }
  }

  Status CheckOwnership() {
    TUSK_ASSIGN(const auto current, subscriptions::ReadHold(files_, folder_));
    const int64_t now_ms = Clock::System().WallMillis();
    if (current && current->token != hold_.token && current->expires_ms > now_ms)
      return FailedPrecondition("another `tusk verify` holds the subscription; try again in a minute");
    if (hold_.expires_ms == 0 || (current && current->token == hold_.token && now_ms < hold_.expires_ms)) return OkStatus();
    return Aborted("the source's snapshot took over a minute, probably because of a long transaction there");
  }

 private:
  Status Renew(int64_t now_ms) {
    TUSK_TRY(CheckOwnership());
    hold_.expires_ms = now_ms + kHoldMillis;
    return subscriptions::WriteHold(files_, folder_, hold_);
  }

  dfs::FileSystem& files_;
  const std::string folder_;
  subscriptions::Hold hold_{.token = std::to_string(SecureRandom64())};
};

}  // namespace

Status BeginTuskSnapshot(Connection& gateway, const TableName& any_table) {
  TUSK_TRY(gateway.Execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"));
  return gateway.Execute(FormatSql("SELECT 1 FROM {} LIMIT 1", gateway.TableArgument(any_table)));
}

Result<VerifiedSnapshot> TakeAlignedSnapshots(dfs::FileSystem& files, const std::string& folder, const Address& source,
                                              const std::vector<TableName>& tables, Connection& gateway,
                                              const TableName& any_copy) {
  const auto attempt = [&]() -> Result<VerifiedSnapshot> {
    SubscriptionHold hold(files, folder);
    TUSK_TRY(hold.StopAt(""));
    TUSK_ASSIGN(VerifiedSnapshot snapshot,
                source.driver == Driver::kPostgres ? TakePostgresSnapshot(source, tables) : TakeMysqlSnapshot(source, tables));
    TUSK_TRY(hold.StopAt(snapshot.position));
    TUSK_TRY(BeginTuskSnapshot(gateway, any_copy));
    if (const Status held = hold.CheckOwnership(); !held.ok()) {
      TUSK_TRY(gateway.Execute("ROLLBACK"));
      return held;
    }
    return snapshot;
  };
  for (int attempts = 1;; ++attempts) {
    auto taken = attempt();
    if (taken.status().code() != Code::kAborted || attempts == kAlignmentAttempts) return taken;
    std::cerr << taken.status().message() << "; trying again\n";
  }
}

}  // namespace tusk::databases
