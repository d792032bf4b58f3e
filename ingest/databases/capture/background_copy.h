// Copies large tables on a thread and with an engine of its own, while the subscription's other tables go on.
//
// The follower's batches put the changes after the snapshot into the spool. Copy and changes are committed in one step.
// Recovery: the stored state has the tables as postponed until then. Thread: that of the follower.
#pragma once

#include <atomic>
#include <future>
#include <map>
#include <memory>
#include <vector>

#include "ingest/databases/capture/batch.h"

namespace tusk::databases::capture {

class BackgroundCopy {
 public:
  // `state` is at the snapshot's position, and has the tables as postponed. The id and the options outlive this object.
  BackgroundCopy(std::unique_ptr<warehouse::Warehouse> warehouse, const std::string& subscription_id,
                 const SubscriptionOptions& options, SubscriptionState state, std::unique_ptr<SourceSnapshot> snapshot,
                 const std::vector<TableName>& tables, int64_t time_us);
  ~BackgroundCopy();
  BackgroundCopy(const BackgroundCopy&) = delete;

  void CollectChangesOf(Batch& batch) { batch.UseSpool(spool_, time_us_); }
  int64_t CopiedRows(const TableName& table) const { return rows_.contains(table) ? rows_.at(table).load() : 0; }
  bool HasEnded() const;

  // Applies the spooled changes. The tables that are then as of `state` take their places in it, and the others stay postponed.
  // `listed` is newer than the changes.
  Status CatchUp(const std::vector<ListedTable>& listed, SubscriptionState* state);
  Workspace& workspace() { return workspace_; }

 private:
  Status CopyTables(std::unique_ptr<SourceSnapshot> snapshot);
  Status NoteProgress(const TableName* table, int64_t rows);

  const std::unique_ptr<warehouse::Warehouse> warehouse_;
  const SubscriptionState start_;
  const int64_t time_us_;
  ChangeSpool spool_;
  std::map<TableName, std::atomic<int64_t>> rows_;
  std::atomic<bool> is_cancelled_ = false;
  // These belong to the copying thread until it ends.
  FieldsByType known_types_;
  KeyIndexes indexes_;
  Workspace workspace_;
  Batch batch_;
  std::future<Status> copied_;
};

}  // namespace tusk::databases::capture
