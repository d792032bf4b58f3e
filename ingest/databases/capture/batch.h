// The source transactions and copies of tables that one commit makes visible together.
//
// Changes wait in memory, and go to uncommitted files when they have grown large. A table whose changes cannot be stored goes back
// to its last commit, and stops.
// Errors: those that concern all tables. None is kNotFound. Thread: one.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ingest/databases/capture/change_spool.h"
#include "ingest/databases/capture/replica.h"
#include "ingest/databases/capture/subscription_state.h"

namespace tusk::databases::capture {

class Batch final : public ChangeSink {
 public:
  struct Dependencies {
    Workspace& workspace;
    const std::string& subscription_id;
    const SubscriptionOptions& options;
    // It is called now and then during long work, with the table that is being copied, if any. Its error ends the batch.
    std::function<Status(const TableName* copied, int64_t rows)> progress;
    std::function<int64_t()> now_us;
  };

  Batch(Dependencies dependencies, const SubscriptionState& committed)
      : with_(std::move(dependencies)), committed_(committed), next_(committed) {}

  void Begin(int64_t commit_time_us) override;
  void Commit(std::string position) override { next_.position = std::move(position); }
  Status Insert(const SourceTable& table, Row row) override;
  Status Update(const SourceTable& table, Row old_row, Row row) override;
  Status Delete(const SourceTable& table, Row old_row) override;
  Status Upsert(const SourceTable& table, Row row) override;
  Status DeleteIfExists(const SourceTable& table, Row old_row) override;
  Status Truncate(const TableName& table) override;
  Status Define(const SourceTable& table) override;
  Result<bool> Revise(const ListedTable& listed) override;
  std::optional<FollowedTable> Followed(const TableName& table) const override;
  Result<bool> Alter(const SourceTable& table, const InitialValues& initial) override;
  Result<bool> HasOnly(const TableName& table, size_t column, Row values) override;
  Result<std::optional<Tuples>> FindKeys(const TableName& table, const std::vector<size_t>& columns,
                                         const Tuples& wanted) override;
  void CopyAgain(const TableName& table) override;
  void RenameColumns(const TableName& table, const std::vector<RenamedColumn>& renamed) override;
  void RetractChanges(const TableName& table) override;
  void Fail(const TableName& table, std::string reason) override;

  // Notes which tables are new, have changed or are gone.
  Status Compare(const std::vector<ListedTable>& listed);
  // Notes the tables whose options have changed. If there are new refreshes, stopped tables get another attempt.
  void ObeyDefinition(int64_t refreshes);
  void CopyAllAgain();
  std::vector<TableName> tables_to_copy() const { return {to_copy_.begin(), to_copy_.end()}; }
  // The batch must have reached the snapshot's position. `time_us` is when the snapshot was taken.
  Status Copy(SourceSnapshot& snapshot, const TableName& table, int64_t time_us);
  // The table stays as of its last commit until a later batch copies it. An archive would lose rows, and cannot be postponed.
  bool Postpone(const TableName& table);
  // The further changes of the spool's tables go there. They get times after that of their copy.
  void UseSpool(ChangeSpool& spool, int64_t copied_at_us);

  // Writes the changes that wait in memory.
  Status Flush();
  const SubscriptionState& state() const { return next_; }
  // The commit time of the first transaction.
  std::optional<int64_t> oldest_us() const { return oldest_us_; }
  // It holds between any two calls, and is checked before each commit.
  Status CheckInvariants() const;

 private:
  // The engine holds a vector of this many rows several times over, so a file of wide rows is smaller.
  static constexpr size_t kVectorRows = 2048, kWidePieceBytes = 8u << 20;

  Status Change(ChangeKind kind, const SourceTable& table, Row old_row, Row row);
  bool IsSpooled(const TableName& table) const { return spool_ != nullptr && spool_->Has(table); }
  // `before` has the copy's columns, with the ids by which `after` names them. Returns false if the table is to be copied.
  Result<bool> AlterReplica(SourceTable before, const SourceTable& after, const InitialValues& initial);
  Status FollowRevision(const ListedTable& listed);
  Status FlushTable(const TableName& table);
  // Gives the replica the described columns, without rows.
  Result<Replica> RedefineForCopy(const SourceSnapshot::Table& described);
  Status CopyRows(SourceSnapshot& snapshot, const SourceSnapshot::Table& described, int64_t time_us);
  // Returns the time up to which the committed history is complete, or 0 if that is unknown.
  int64_t CompleteUntilMicros(const TableName& table) const;
  TableState& StateOf(const TableName& table);
  Replica ReplicaOf(const TableName& table);
  void RevertToLastCommit(const TableName& table);
  void Stop(const TableName& table, std::string reason);
  void StopAsMissing(const TableName& table);
  // Stops the table if the error is its own, and otherwise returns it.
  Status StopOnError(const TableName& table, const Status& status);

  const Dependencies with_;
  const SubscriptionState& committed_;
  SubscriptionState next_;
  std::map<TableName, NetChanges> pending_;
  size_t pending_bytes_ = 0;
  // The changes of an ignored table no longer fit its rows. It is among those to copy.
  std::set<TableName> to_copy_, ignored_;
  std::map<TableName, std::string> listed_revisions_;
  // The renames of each statement since the last commit.
  std::map<TableName, std::vector<std::vector<RenamedColumn>>> renames_;
  ChangeSpool* spool_ = nullptr;
  int searches_ = 0;
  std::optional<int64_t> oldest_us_;
  // The tables of one snapshot get one time in their histories.
  int64_t copied_at_us_ = 0;
};

}  // namespace tusk::databases::capture
