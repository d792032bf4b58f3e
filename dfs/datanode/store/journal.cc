#include "dfs/datanode/store/journal.h"

#include <glog/logging.h>

#include <random>
#include <utility>

#include "common/base/try.h"

namespace tusk::dfs::datanode {
namespace {

// All writers wait for a checkpoint, which syncs two files for each replica.
constexpr size_t kMaxJournaledReplicas = 64;
// After so many, a checkpoint lets busy replicas take the places of idle ones.
constexpr size_t kMaxJournalRefusals = 4096;

}  // namespace

Status Journal::CreateFile() {
  TUSK_ASSIGN(const storage::SpaceInfo space, disk_.Space(storage::ParentPath(path_)));
  if (space.available / 64 < bytes_) return Status(Code::kNoSpace, "the disk is too full for a journal");
  TUSK_ASSIGN(auto file, disk_.Open(path_, storage::OpenMode::kTruncate));
  // Larger writes would get larger pages of the cache, which make each later sync dearer.
  const std::vector<std::byte> zeros(kJournalHeaderBytes);
  for (uint64_t at = 0; at < bytes_; at += zeros.size()) TUSK_TRY(file->WriteAt(at, zeros));
  TUSK_TRY(file->Sync());
  TUSK_TRY(disk_.SyncDirectory(storage::ParentPath(path_)));
  file_ = std::move(file);
  return OkStatus();
}

Status Journal::WriteNewSalt() {
  // Old records hold users' bytes, which must not be able to pose as a record.
  std::random_device random;
  salt_ = uint64_t{1} << 63 | uint64_t{random()} << 32 | random();
  const std::string header = EncodeJournalHeader(salt_, bytes_);
  TUSK_TRY(file_->WriteAt(0, std::as_bytes(std::span(header))));
  return file_->Sync();
}

void Journal::Checkpoint(Lock& lock) {
  CHECK(!is_checkpointing_);
  is_checkpointing_ = true;
  changed_.wait(lock, [this] { return commits_under_way_ == 0; });
  Status synced = failure_;
  lock.unlock();
  for (const auto& [block, files] : replicas_) {
    for (const auto& file : {files.data.lock(), files.meta.lock()}) {
      if (file != nullptr && synced.ok()) synced = file->Sync();
    }
  }
  if (synced.ok()) synced = WriteNewSalt();
  lock.lock();
  failure_ = synced;
  if (synced.ok()) replicas_.clear();
  end_ = kJournalHeaderBytes;
  durable_end_ = kJournalHeaderBytes;
  refusals_ = 0;
  is_checkpointing_ = false;
  changed_.notify_all();
}

void Journal::SyncPending(Lock& lock) {
  is_syncing_ = true;
  const std::string records = std::exchange(pending_, {});
  const uint64_t end = end_;
  lock.unlock();
  Status synced = file_->WriteAt(end - records.size(), std::as_bytes(std::span(records)));
  if (synced.ok()) synced = file_->Sync();
  lock.lock();
  if (synced.ok()) durable_end_ = end;
  if (failure_.ok()) failure_ = synced;
  is_syncing_ = false;
  changed_.notify_all();
}

Result<bool> Journal::Commit(const JournalRecord& record, const ReplicaFiles& files,
                             const std::function<Status()>& complete_files) {
  CHECK_LE(record.data.size(), max_append_bytes());
  Lock lock(mutex_);
  changed_.wait(lock, [this] { return !is_checkpointing_; });
  TUSK_TRY(failure_);
  if (file_ == nullptr) {
    if (refusals_++ % kMaxJournalRefusals != 0 || !CreateFile().ok()) return false;
    Checkpoint(lock);
  }
  if (end_ + 2 * max_append_bytes() > bytes_ || refusals_ >= kMaxJournalRefusals) Checkpoint(lock);
  TUSK_TRY(failure_);
  if (replicas_.size() >= kMaxJournaledReplicas && !replicas_.contains(record.block)) {
    ++refusals_;
    return false;
  }
  replicas_[record.block] = files;
  const size_t before = pending_.size();
  AppendJournalRecord(record, salt_, &pending_);
  end_ += pending_.size() - before;
  const uint64_t own_end = end_;
  ++commits_under_way_;
  while (failure_.ok() && durable_end_ < own_end) is_syncing_ ? changed_.wait(lock) : SyncPending(lock);
  if (failure_.ok()) failure_ = complete_files();
  --commits_under_way_;
  if (is_checkpointing_) changed_.notify_all();
  TUSK_TRY(failure_);
  return true;
}

Status Journal::Retire(BlockId block) {
  Lock lock(mutex_);
  changed_.wait(lock, [&] { return !is_checkpointing_ || !replicas_.contains(block); });
  if (!replicas_.contains(block)) return OkStatus();
  Checkpoint(lock);
  return failure_;
}

}  // namespace tusk::dfs::datanode
