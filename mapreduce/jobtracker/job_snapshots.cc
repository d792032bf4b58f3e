#include "mapreduce/jobtracker/job_snapshots.h"

#include <glog/logging.h>

#include <charconv>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/storage/crc32c.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr std::string_view kSnapshotHeader = "tusk-jobs 1\n";
constexpr std::string_view kSnapshotPrefix = "jobs-", kSnapshotSuffix = ".snapshot";
constexpr std::string_view kUnfinishedSnapshot = "jobs.snapshot.tmp";
constexpr size_t kSnapshotBlockBytes = 1 << 20;
constexpr size_t kSnapshotBlockHeadBytes = 8;
// A block ends after the entry that fills it, and an entry of the log has at most 32 MiB.
constexpr uint64_t kMaxSnapshotBlockBytes = 64 << 20;

std::string SnapshotName(LogIndex index) {
  return std::string(kSnapshotPrefix) + std::to_string(index) + std::string(kSnapshotSuffix);
}

Result<std::map<LogIndex, StoredSnapshot>> ListJobSnapshots(storage::Disk& disk, const std::string& directory) {
  TUSK_ASSIGN(const auto files, disk.List(directory));
  std::map<LogIndex, StoredSnapshot> found;
  for (const storage::FileInfo& file : files) {
    if (!file.name.starts_with(kSnapshotPrefix)) continue;
    LogIndex index = 0;
    std::from_chars(file.name.data() + kSnapshotPrefix.size(), file.name.data() + file.name.size(), index);
    if (file.name == SnapshotName(index)) found[index] = {index, storage::JoinPath(directory, file.name), file.size};
  }
  return found;
}

class JobSnapshotWriter {
 public:
  explicit JobSnapshotWriter(storage::File& file) : file_(file) {}

  Status Add(LogIndex index, Term term, std::span<const std::byte> payload) {
    ByteWriter record;
    record.Number(index);
    record.Number(term);
    record.Text({reinterpret_cast<const char*>(payload.data()), payload.size()});
    block_ += record.view();
    ++entries_;
    return block_.size() < kSnapshotBlockBytes ? OkStatus() : WriteBlock();
  }

  // The last record has no payload, and the number of entries instead of a term.
  Status Finish(LogIndex index) {
    TUSK_TRY(Add(index, entries_, {}));
    if (!block_.empty()) TUSK_TRY(WriteBlock());
    return file_.Sync();
  }

 private:
  Status WriteBlock() {
    std::string bytes(offset_ == 0 ? kSnapshotHeader : "");
    AppendBigEndian32(static_cast<uint32_t>(block_.size()), &bytes);
    AppendBigEndian32(storage::Crc32c(block_.data(), block_.size()), &bytes);
    bytes += std::exchange(block_, {});
    TUSK_TRY(file_.WriteAt(offset_, std::as_bytes(std::span(bytes))));
    offset_ += bytes.size();
    return OkStatus();
  }

  storage::File& file_;
  std::string block_;
  uint64_t offset_ = 0, entries_ = 0;
};

// Writes a snapshot under its temporary name, and returns that path.
Result<std::string> WriteUnfinishedSnapshot(storage::Disk& disk, const std::string& directory, LogIndex index,
                                            const std::function<Status(const EntryVisitor&)>& entries) {
  const std::string path = storage::JoinPath(directory, kUnfinishedSnapshot);
  TUSK_ASSIGN(const auto file, disk.Open(path, storage::OpenMode::kTruncate));
  JobSnapshotWriter writer(*file);
  Status written = entries([&writer](LogIndex at, Term term, auto payload) { return writer.Add(at, term, payload); });
  if (written.ok()) written = writer.Finish(index);
  if (written.ok()) return path;
  // It may be what has filled the disk.
  (void)disk.Remove(path);
  return written;
}

Result<std::string> ReadSnapshotBytes(storage::File& file, uint64_t offset, size_t size) {
  std::string bytes(size, '\0');
  TUSK_TRY(storage::ReadExactly(file, offset, std::as_writable_bytes(std::span(bytes))));
  return bytes;
}

// Returns the snapshot's index.
Result<LogIndex> VisitJobSnapshot(storage::Disk& disk, const std::string& path, const EntryVisitor& visit) {
  TUSK_ASSIGN(const auto file, disk.Open(path, storage::OpenMode::kRead));
  TUSK_ASSIGN(const uint64_t size, file->Size());
  TUSK_ASSIGN(const std::string header, ReadSnapshotBytes(*file, 0, kSnapshotHeader.size()));
  if (header != kSnapshotHeader) return Corruption(path + " is not a snapshot of jobs, or is one of a later version");
  LogIndex previous = 0;
  uint64_t entries = 0;
  for (uint64_t offset = header.size();;) {
    const auto damaged = [&path, offset] { return Corruption(path + " is damaged in the block at " + std::to_string(offset)); };
    TUSK_ASSIGN(const std::string head, ReadSnapshotBytes(*file, offset, kSnapshotBlockHeadBytes));
    offset += head.size();
    const uint32_t length = BigEndian32(head);
    if (length > kMaxSnapshotBlockBytes || length > size - offset) return damaged();
    TUSK_ASSIGN(const std::string block, ReadSnapshotBytes(*file, offset, length));
    offset += length;
    if (storage::Crc32c(block.data(), block.size()) != BigEndian32(head.substr(4))) return damaged();
    for (ByteReader in(block); !in.AtEnd(); ++entries) {
      const LogIndex index = in.Number();
      const Term term = in.Number();
      const std::string_view payload = in.Text();
      if (!in.ok() || index < std::exchange(previous, index)) return damaged();
      if (payload.empty()) return term == entries && in.AtEnd() && offset == size ? Result<LogIndex>(index) : damaged();
      TUSK_TRY(visit(index, term, std::as_bytes(std::span(payload))));
    }
  }
}

}  // namespace

SnapshotPlan PlanSnapshot(const JobTable& table, LogIndex index, Term term) {
  SnapshotPlan plan{index, term, {}, table.CarryOver(table.identifier())};
  for (const auto& [first, job] : table.by_age()) plan.jobs.emplace(job->id, first);
  return plan;
}

Result<LoadedTable> ReadSnapshot(storage::Disk& disk, const std::string& path) {
  LoadedTable loaded;
  const auto apply = [&](LogIndex index, Term term, std::span<const std::byte> payload) -> Status {
    auto entry = Decode(payload);
    if (!entry.ok()) return entry.status().WithContext(path + ", entry " + std::to_string(index));
    loaded.table.Apply(index, term, std::move(*entry));
    loaded.term = term;
    loaded.snapshot_bytes += payload.size();
    return OkStatus();
  };
  TUSK_ASSIGN(loaded.index, VisitJobSnapshot(disk, path, apply));
  return loaded;
}

Status AllowLogWithoutPrefix(storage::Disk& disk, const std::string& directory) {
  TUSK_ASSIGN(const auto snapshots, ListJobSnapshots(disk, directory));
  if (!snapshots.empty()) return OkStatus();
  TUSK_ASSIGN(const std::string path,
              WriteUnfinishedSnapshot(disk, directory, 0, [](const EntryVisitor&) { return OkStatus(); }));
  TUSK_TRY(disk.Rename(path, storage::JoinPath(directory, SnapshotName(0))));
  return disk.SyncDirectory(directory);
}

Result<LoadedTable> SnapshotStore::Load() {
  TUSK_ASSIGN(const auto snapshots, ListJobSnapshots(disk_, directory_));
  LoadedTable loaded;
  const LogIndex dropped = log_.first_index() - 1;
  if (!snapshots.empty()) {
    newest_ = snapshots.rbegin()->second;
    TUSK_ASSIGN(loaded, ReadSnapshot(disk_, newest_->path));
    if (loaded.index != newest_->index) return Corruption(newest_->path + " holds entry " + std::to_string(loaded.index));
    if (loaded.index == 0) loaded.index = dropped;
  }
  if (loaded.index < dropped) {
    return Corruption(directory_ + " has lost the snapshot that holds the entries up to " + std::to_string(dropped));
  }
  base_ = loaded.index;
  return loaded;
}

Status SnapshotStore::VisitNeeded(const SnapshotPlan& plan, const EntryVisitor& visit) const {
  if (plan.index < base_) return Aborted("a later snapshot of the jobs was installed meanwhile");
  const auto filter = [&](LogIndex index, Term term, std::span<const std::byte> payload) -> Status {
    TUSK_ASSIGN(const Entry entry, Decode(payload));
    const auto job = plan.jobs.find(JobOf(entry.fact));
    return job == plan.jobs.end() || index < job->second ? OkStatus() : visit(index, term, payload);
  };
  if (newest_) TUSK_TRY(VisitJobSnapshot(disk_, newest_->path, filter).status());
  LogIndex reached = base_;
  if (reached < plan.index) {
    const Status read = log_.Read(base_ + 1, [&](const coordination::EntryView& entry) -> Status {
      if (entry.type == coordination::EntryType::kData) TUSK_TRY(filter(entry.index, entry.term, entry.payload));
      reached = entry.index;
      return reached < plan.index ? OkStatus() : Cancelled("the last entry was read");
    });
    if (reached < plan.index) return read.ok() ? Corruption("the log ends before entry " + std::to_string(plan.index)) : read;
  }
  return visit(plan.index, plan.term, Encode(Entry{0, plan.started}));
}

Result<StoredSnapshot> SnapshotStore::Write(const SnapshotPlan& plan) {
  if (newest_ && newest_->index >= plan.index) return *newest_;
  const auto entries = [this, &plan](const EntryVisitor& visit) { return VisitNeeded(plan, visit); };
  TUSK_ASSIGN(const std::string path, WriteUnfinishedSnapshot(disk_, directory_, plan.index, entries));
  TUSK_TRY(Adopt(path, plan.index));
  return *newest_;
}

Result<LoadedTable> SnapshotStore::Install(const std::string& path, LogIndex index) {
  TUSK_ASSIGN(LoadedTable loaded, ReadSnapshot(disk_, path));
  if (loaded.index != index || index < base_) {
    return Corruption(path + " holds entry " + std::to_string(loaded.index) + ", not entry " + std::to_string(index));
  }
  TUSK_TRY(Adopt(path, index));
  return loaded;
}

Status SnapshotStore::Adopt(const std::string& path, LogIndex index) {
  TUSK_ASSIGN(const auto older, ListJobSnapshots(disk_, directory_));
  TUSK_ASSIGN(const storage::FileInfo file, disk_.Stat(path));
  const std::string target = storage::JoinPath(directory_, SnapshotName(index));
  TUSK_TRY(disk_.Rename(path, target));
  const Status synced = disk_.SyncDirectory(directory_);
  LOG_IF(FATAL, !synced.ok()) << "cannot sync the JobTracker's directory: " << synced << "; the process ends";
  newest_ = StoredSnapshot{index, target, file.size};
  base_ = index;
  for (const auto& [at, snapshot] : older) {
    // One that stays is removed with the next snapshot.
    if (at < index) (void)disk_.Remove(snapshot.path);
  }
  return OkStatus();
}

}  // namespace tusk::mr::jobtracker
