// Keeps the tables of a subscription equal to those of its source, in batches that end between source transactions.
//
// Durability: a batch commits the tables and the position in one step, and only then confirms the position to the source.
// Recovery: another follower continues from the stored state.
// Thread: one.
#pragma once

#include <chrono>
#include <future>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "dfs/client/change_watch.h"
#include "ingest/databases/capture/background_copy.h"
#include "ingest/databases/capture/batch.h"
#include "ingest/databases/capture/job_control.h"
#include "ingest/databases/capture/maintenance.h"

namespace tusk::databases::capture {

class Follower {
 public:
  struct Dependencies {
    warehouse::Warehouse& warehouse;
    JobControl& control;
    std::function<Result<std::unique_ptr<ChangeSource>>()> open_source;
    // It is for a copy in the background.
    std::function<Result<std::unique_ptr<warehouse::Warehouse>>()> open_warehouse;
    std::string subscription_id, directory;
    SubscriptionOptions options;
    int64_t refreshes = 0;
  };

  explicit Follower(Dependencies dependencies) : with_(std::move(dependencies)) {}

  // Runs until an error, which is kCancelled if the job is stopped.
  Status Run();
  // When the last batch ended, if there was one.
  std::optional<std::chrono::steady_clock::time_point> stepped_at() const { return stepped_at_; }

 private:
  using Time = std::chrono::steady_clock::time_point;

  Status Follow();
  Result<std::optional<sql::subscriptions::Hold>> CurrentHold();
  Status ObeyHold(const sql::subscriptions::Hold& hold);
  // Commits a batch that ends at `position`, or without one after the commit interval. Returns whether it has copied a table.
  Result<bool> Step(const std::string& position);
  Status ReadUntil(Batch& batch, const std::string& position);
  Status ReadForInterval(Batch& batch);
  Status CompareTables(Batch& batch);
  Status CopyTables(Batch& batch);
  // Returns whether the batch has copied a table.
  Result<bool> CopyOrPostponeTables(Batch& batch, bool may_postpone);
  // Returns those whose copy can begin in the background.
  Result<std::vector<TableName>> PostponeLongCopies(Batch& batch);
  Status StartBackgroundCopy(Batch& batch, const std::vector<TableName>& tables);
  Status FinishBackgroundCopy();
  // `oldest_us` is as in Batch.
  Status Commit(Workspace& workspace, SubscriptionState next, std::optional<int64_t> oldest_us);
  void VacuumIfDue();
  Status NoteLoss(const Status& status);
  void ShowState();
  Status ShowCopy(const TableName& table, int64_t rows);
  Status MeasureLog();

  const Dependencies with_;
  std::unique_ptr<ChangeSource> source_;
  SubscriptionState state_;
  FieldsByType known_types_;
  KeyIndexes indexes_;
  FilesByTable too_wide_;
  std::vector<ListedTable> listed_;
  std::unique_ptr<BackgroundCopy> background_;
  // The postponed tables that are large, with the number of copies that have begun.
  std::map<TableName, int> background_attempts_;
  std::optional<Time> postponed_since_;
  std::set<std::string> changed_since_vacuum_;
  bool is_started_ = false, is_lost_ = false, is_reset_ = false;
  // A source may deliver only the changes of the tables that it has last listed, so no listing may be older than a copy.
  bool is_listing_current_ = false;
  dfs::Watched<std::optional<sql::subscriptions::Hold>> hold_;
  std::string hold_token_, hold_state_;
  Time next_commit_{}, next_measurement_{}, next_vacuum_{};
  std::optional<Time> stepped_at_;
  std::future<void> vacuum_;
};

}  // namespace tusk::databases::capture
