// The part of Follower that decides when and where tables are copied. A short copy is a part of its batch.
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "ingest/databases/capture/follower.h"

namespace tusk::databases::capture {
namespace {

// Tables that change all the time must not keep a batch from ending.
constexpr int kMaxComparisons = 3;
// A table that needs another copy before each one has ended would never catch up in the background.
constexpr int kMaxBackgroundAttempts = 3;

}  // namespace

Result<bool> Follower::CopyOrPostponeTables(Batch& batch, bool may_postpone) {
  for (int rounds = 1;; ++rounds) {
    std::vector<TableName> large;
    if (may_postpone) {
      TUSK_ASSIGN(large, PostponeLongCopies(batch));
    }
    if (!large.empty() && !background_) {
      TUSK_TRY(StartBackgroundCopy(batch, large));
    } else if (!batch.tables_to_copy().empty() || (!is_started_ && rounds == 1)) {
      TUSK_TRY(CopyTables(batch));
    } else {
      return rounds > 1;
    }
    if (rounds < kMaxComparisons && is_started_) TUSK_TRY(CompareTables(batch));
  }
}

Status Follower::CopyTables(Batch& batch) {
  const std::vector<TableName> names = batch.tables_to_copy();
  for (const TableName& name : names) TUSK_TRY(ShowCopy(name, 0));
  const int64_t time_us = Clock::System().WallMillis() * 1000;
  TUSK_ASSIGN(const std::unique_ptr<SourceSnapshot> snapshot, source_->TakeSnapshot(names));
  is_listing_current_ = false;
  if (is_started_) {
    TUSK_TRY(ReadUntil(batch, snapshot->position()));
  } else {
    batch.Commit(snapshot->position());
  }
  // Copies of two tables whose changes keep asking for each other end only if one snapshot has both.
  if (batch.tables_to_copy().size() > names.size()) return OkStatus();
  for (const TableName& name : names) {
    TUSK_TRY(batch.Copy(*snapshot, name, time_us));
    background_attempts_.erase(name);
  }
  return OkStatus();
}

Result<std::vector<TableName>> Follower::PostponeLongCopies(Batch& batch) {
  std::vector<TableName> large;
  if (batch.tables_to_copy().empty()) return large;
  TUSK_ASSIGN(const bool can_begin, source_->CanTakeSnapshotAtOnce());
  for (const TableName& name : batch.tables_to_copy()) {
    if (!can_begin) {
      batch.Postpone(name);
      continue;
    }
    if (!background_attempts_.contains(name)) {
      TUSK_ASSIGN(const bool is_large, source_->IsLarge(name));
      if (!is_large) continue;
    }
    if (background_attempts_[name] >= kMaxBackgroundAttempts && !background_) continue;
    if (batch.Postpone(name)) large.push_back(name);
  }
  return large;
}

Status Follower::StartBackgroundCopy(Batch& batch, const std::vector<TableName>& tables) {
  for (const TableName& name : tables) {
    TUSK_TRY(ShowCopy(name, 0));
    ++background_attempts_[name];
  }
  TUSK_ASSIGN(auto warehouse, with_.open_warehouse());
  const int64_t time_us = Clock::System().WallMillis() * 1000;
  TUSK_ASSIGN(std::unique_ptr<SourceSnapshot> snapshot, source_->TakeSnapshot(tables));
  is_listing_current_ = false;
  TUSK_TRY(ReadUntil(batch, snapshot->position()));
  background_ = std::make_unique<BackgroundCopy>(std::move(warehouse), with_.subscription_id, with_.options, batch.state(),
                                                 std::move(snapshot), tables, time_us);
  background_->CollectChangesOf(batch);
  return OkStatus();
}

Status Follower::FinishBackgroundCopy() {
  const std::unique_ptr<BackgroundCopy> copy = std::move(background_);
  SubscriptionState next = state_;
  TUSK_TRY(copy->CatchUp(listed_, &next));
  TUSK_TRY(Commit(copy->workspace(), std::move(next), std::nullopt));
  std::erase_if(background_attempts_, [this](const auto& entry) {
    return !state_.tables.contains(entry.first) || !state_.tables.at(entry.first).is_postponed();
  });
  ShowState();
  return OkStatus();
}

}  // namespace tusk::databases::capture
