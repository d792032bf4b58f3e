#include "cluster/backup/full/staged_tree.h"

#include <algorithm>
#include <cstdio>
#include <functional>
#include <map>
#include <utility>

#include "cluster/backup/full/transfer_job.h"
#include "common/base/field_codec.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "common/cli/progress.h"
#include "common/storage/crc32c.h"
#include "common/text/hex.h"
#include "dfs/client/admin.h"
#include "dfs/client/copied_record.h"
#include "dfs/protocol/object_record.h"
#include "dfs/protocol/path.h"
#include "mapreduce/distcp/parallel.h"

namespace tusk::cluster::backup {
namespace {

constexpr char kBlocksDirectory[] = "/blocks", kLostList[] = "/lost";
constexpr uint16_t kOwnersPermissions = 07700;

void TurnIntoPlaceholder(Entry& entry) {
  entry.is_lost = true;
  entry.symlink = dfs::PathName(entry.path);
  entry.length = 0;
  entry.storage_policy = 0;
  entry.blocks.clear();
  entry.xattrs.clear();
  entry.acl.clear();
}

// The index has the original's blocks, and so its version.
Status RestoreObjectRecord(dfs::FileSystem& files, const Entry& entry, const std::string& record) {
  const std::string version = dfs::FileVersion(entry.length, entry.blocks.empty() ? dfs::Block() : entry.blocks.back().block);
  const bool was_bound = dfs::ObjectRecord::Of(record).version == version;
  return dfs::WriteCopiedRecord(files, entry.path, record, {.is_exact_copy = [was_bound] { return was_bound; }});
}

Status ForEachInParallel(const Segment& entries, const std::function<Status(size_t)>& visit) {
  return mr::distcp::ParallelFor(entries.size(), mr::distcp::kRequestThreads, visit);
}

Result<uint64_t> CountLiveDataNodes(const config::Config& config) {
  TUSK_ASSIGN(dfs::ClientOptions options, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(const auto admin, dfs::Admin::Connect(std::move(options)));
  TUSK_ASSIGN(const dfs::ClusterReport report, admin->Report());
  return static_cast<uint64_t>(std::ranges::count(report.nodes, true, &dfs::NodeReport::live));
}

}  // namespace

Status MakeSubdirectory(dfs::FileSystem& files, const std::string& path) {
  const Status made = files.Mkdirs(path, false);
  return made.code() == Code::kAlreadyExists ? OkStatus() : made;
}

Status SetExtendedAttributes(dfs::FileSystem& files, const Entry& entry) {
  for (const dfs::Xattr& xattr : entry.xattrs) {
    const bool is_record = xattr.name == dfs::kObjectRecordXattr;
    TUSK_TRY(is_record ? RestoreObjectRecord(files, entry, xattr.value)
                       : files.SetXattr(entry.path, xattr, dfs::XattrWrite::kAny));
  }
  if (entry.storage_policy != 0) {
    TUSK_TRY(files.SetStoragePolicy(entry.path, entry.storage_policy));
    TUSK_TRY(files.SatisfyStoragePolicy(entry.path));
  }
  if (entry.acl.empty()) return OkStatus();
  return files.ChangeAcl(entry.path, dfs::AclChange::kReplace, dfs::WholeAcl(entry.mode, {entry.acl.begin(), entry.acl.end()}));
}

StagedTree::StagedTree(const Context& context, BackupId id, const Index& index, Options options)
    : context_(context),
      files_(*context.files),
      id_(id),
      index_(index),
      options_(std::move(options)),
      stem_(
          std::string(kRestoringPrefix) + IdText(id) +
          (options_.keeps_inodes ? "" : "-" + text::FixedWidthHex(storage::Crc32c(std::as_bytes(std::span(options_.from))), 8))),
      directory_(stem_ + "." + std::to_string(SecureRandom64())) {}

Status StagedTree::Resume() {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, files_.List("/"));
  const auto earlier =
      std::ranges::find_if(entries, [this](const auto& entry) { return (entry.path + ".").starts_with(stem_ + "."); });
  if (earlier == entries.end()) return OkStatus();
  const Status taken = files_.Rename(earlier->path, directory_, dfs::Existing::kRefuse);
  is_resumed_ = taken.ok();
  return taken.code() == Code::kNotFound ? OkStatus() : taken;
}

Status StagedTree::UnlessTakenOver(Status status) const {
  if (status.ok() || files_.Stat(directory_).status().code() != Code::kNotFound) return status;
  return Aborted(directory_ +
                 " is gone, because another restore of the same files has taken it over or somebody has deleted it; "
                 "run one restore at a time");
}

Status StagedTree::CheckRoom() {
  std::map<uint64_t, uint64_t, std::greater<>> bytes_by_replication;
  TUSK_TRY(ForEachPart([&](const Part& part) {
    for (const Entry& entry : part.entries) bytes_by_replication[entry.replication] += entry.length;
    return OkStatus();
  }));
  uint64_t copied = 0;
  if (is_resumed_) {
    const Result<dfs::ContentSummary> staged = files_.Summary(directory_);
    TUSK_TRY(UnlessTakenOver(staged.status()));
    copied = staged->length;
  }
  // What an earlier run has copied is taken to be the files with the most replicas, so that the rest is never overestimated.
  uint64_t length = 0;
  for (auto& [replication, bytes] : bytes_by_replication) {
    const uint64_t done = std::min(copied, bytes);
    copied -= done;
    bytes -= done;
    length += bytes;
  }
  const auto needed_on = [&](uint64_t nodes) {
    uint64_t needed = 0;
    for (const auto& [replication, bytes] : bytes_by_replication) needed += bytes * std::min(replication, nodes);
    return needed;
  };
  TUSK_ASSIGN(const dfs::FsStats room, files_.Stats());
  // Without capacity no DataNode has registered yet, and the first write waits for one or says so.
  if (room.capacity == 0 || needed_on(dfs::kMaxReplication) <= room.remaining) return OkStatus();
  TUSK_ASSIGN(const uint64_t nodes, CountLiveDataNodes(context_.config));
  if (needed_on(nodes) <= room.remaining) return OkStatus();
  return Status(Code::kNoSpace, "the restore has to write " + FormatBytes(length) + "B, which take " +
                                    FormatBytes(needed_on(nodes)) + "B with their replicas, and the DataNodes have " +
                                    FormatBytes(room.remaining) +
                                    "B free; even erasure coded files are restored with all replicas, so add room, or restore "
                                    "one directory at a time with --path and let each be encoded");
}

Status StagedTree::Build() {
  if (!is_resumed_) TUSK_TRY(files_.Mkdirs(directory_, true, dfs::NewMode{0700, 0700}));
  return UnlessTakenOver(Fill());
}

Result<std::vector<std::string>> StagedTree::Lost() {
  const Result<std::string> bytes = dfs::ReadWholeFile(files_, directory_ + kLostList, UINT64_MAX);
  // Release 0.2.0 went on only without losses.
  if (bytes.status().code() == Code::kNotFound && files_.Stat(directory_).ok()) return std::vector<std::string>();
  TUSK_TRY(UnlessTakenOver(bytes.status()));
  auto lost = DecodeFields<std::vector<std::string>>(*bytes);
  if (!lost) return Corruption(directory_ + kLostList + " is malformed");
  return *std::move(lost);
}

Status StagedTree::SetLimits(const std::string& to) {
  std::map<dfs::InodeId, DirectoryQuota> quotas;
  for (const DirectoryQuota& quota : index_.quotas) quotas[quota.directory] = quota;
  const std::set<dfs::InodeId> snapshottable(index_.snapshottable.begin(), index_.snapshottable.end());
  return ForEachPart([&](const Part& part) -> Status {
    for (const Entry& entry : part.entries) {
      if (!entry.is_directory) continue;
      const std::string path = to + entry.path.substr(root().size());
      if (const auto quota = quotas.find(entry.inode); quota != quotas.end())
        TUSK_TRY(files_.SetQuota(path, quota->second.names, quota->second.space));
      if (snapshottable.contains(entry.inode)) TUSK_TRY(files_.AllowSnapshots(path, true));
    }
    return OkStatus();
  });
}

Status StagedTree::ForEachPart(const std::function<Status(Part&)>& visit) {
  const std::string& from = options_.from;
  const std::string below = from == "/" ? from : from + "/";
  size_t before = 0;
  for (uint64_t number = 0; number < index_.segments; ++number) {
    Part part{.first = before};
    TUSK_ASSIGN(part.entries, context_.repository.ReadSegment(id_, index_, number));
    std::erase_if(part.entries, [&](const Entry& entry) { return entry.path != from && !entry.path.starts_with(below); });
    for (Entry& entry : part.entries) {
      entry.path = entry.path == from ? root() : root() + entry.path.substr(below.size() - 1);
      if (entry.is_lost || lost_.contains(entry.path)) TurnIntoPlaceholder(entry);
      if (entry.path != root() || !options_.is_closed) continue;
      entry.mode &= kOwnersPermissions;
      entry.acl.clear();
    }
    before += part.entries.size();
    if (!part.entries.empty()) TUSK_TRY(visit(part));
  }
  return OkStatus();
}

Result<size_t> StagedTree::CopyParts() {
  size_t entries = 0;
  Transfer transfer(context_, id_, Direction::kRestore, options_.from == "/" ? index_.bytes : 0);
  const Status copied = ForEachPart([&](Part& part) -> Status {
    entries += part.entries.size();
    TUSK_TRY(WriteInodes(part));
    TUSK_ASSIGN(const std::vector<size_t> joined, FindJoinedBlocks(part));
    TUSK_TRY(CopyBlocks(part, joined, transfer));
    for (const Entry& entry : part.entries) {
      if (entry.is_lost) lost_.insert(entry.path);
    }
    return ForEachInParallel(part.entries, [&](size_t at) { return JoinBlocks(part, at, joined[at]); });
  });
  TUSK_TRY(copied);
  return entries;
}

// This comes last, because new files would inherit default ACLs, and change the times of their directories.
Status StagedTree::SetAttributes(size_t entries) {
  cli::Progress progress({.label = "files", .unit = cli::ProgressUnit::kItems, .total = entries, .plain_every = kProgressEvery});
  return ForEachPart([&](const Part& part) -> Status {
    TUSK_TRY(ForEachInParallel(part.entries, [&](size_t at) { return SetExtendedAttributes(files_, part.entries[at]); }));
    progress.Add(part.entries.size());
    return WriteInodes(part);
  });
}

Status StagedTree::Fill() {
  TUSK_TRY(files_.ChangeAcl(directory_, dfs::AclChange::kRemoveDefault, {}));
  TUSK_TRY(MakeSubdirectory(files_, directory_ + kBlocksDirectory));
  TUSK_ASSIGN(const size_t entries, CopyParts());
  // A restore must also work from a repository that can only be read.
  const Status recorded = damaged_packs_.empty() ? OkStatus() : context_.repository.MarkDamaged(id_, damaged_packs_);
  if (!recorded.ok()) {
    std::fprintf(stderr, "cannot record the damage in the repository, so take the next backup with --full: %s\n",
                 recorded.message().c_str());
  }
  TUSK_TRY(SetAttributes(entries));
  std::vector<std::string> lost;
  for (const std::string& path : lost_) lost.push_back((options_.from == "/" ? "" : options_.from) + path.substr(root().size()));
  return dfs::WriteWholeFile(files_, directory_ + kLostList + "." + std::to_string(SecureRandom64()), EncodeFields(lost),
                             {.overwrite = true, .create_parents = false, .durable = true, .becomes = directory_ + kLostList});
}

Status StagedTree::WriteInodes(const Part& part) {
  std::vector<dfs::FileStatus> some;
  for (const Entry& entry : part.entries) {
    some.push_back(static_cast<const dfs::FileStatus&>(entry));
    if (!options_.keeps_inodes || entry.path == root() || entry.is_lost) some.back().inode = {};
    if (some.size() == kMaxPathsPerRequest) TUSK_TRY(context_.calls.RestoreInodes(std::exchange(some, {})));
  }
  return context_.calls.RestoreInodes(some);
}

Status StagedTree::LengthDiffers(const Entry& entry) const {
  return Aborted(entry.path + " has a wrong length; delete " + directory_ + ", and start again");
}

std::string StagedTree::BlockPath(size_t entry, size_t block) const {
  return directory_ + kBlocksDirectory + "/" + std::to_string(entry) + "-" + std::to_string(block);
}

Result<std::vector<size_t>> StagedTree::FindJoinedBlocks(Part& part) {
  std::vector<size_t> joined(part.entries.size());
  if (!is_resumed_) return joined;
  TUSK_TRY(ForEachInParallel(part.entries, [&](size_t at) -> Status {
    Entry& entry = part.entries[at];
    if (entry.blocks.empty()) return OkStatus();
    TUSK_ASSIGN(const dfs::FileStatus file, files_.StatLink(entry.path));
    if (!file.symlink.empty()) {
      TurnIntoPlaceholder(entry);
      return OkStatus();
    }
    uint64_t bytes = 0;
    for (; bytes < file.length && joined[at] < entry.blocks.size(); ++joined[at]) bytes += entry.blocks[joined[at]].block.length;
    return bytes == file.length ? OkStatus() : LengthDiffers(entry);
  }));
  return joined;
}

Status StagedTree::CopyBlocks(Part& part, const std::vector<size_t>& joined, Transfer& transfer) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> copied, files_.List(directory_ + kBlocksDirectory));
  std::vector<Piece> pieces;
  for (size_t at = 0; at < part.entries.size(); ++at) {
    const Entry& entry = part.entries[at];
    for (size_t block = joined[at]; block < entry.blocks.size(); ++block) {
      std::string path = BlockPath(part.first + at, block);
      if (std::ranges::binary_search(copied, path, {}, &dfs::FileStatus::path)) continue;
      pieces.push_back({std::move(path), entry.blocks[block].extents, entry.block_size, entry.replication});
    }
  }
  TUSK_ASSIGN(const auto results, transfer.Run(PlanReads(std::move(pieces))));
  std::set<std::string> damaged;
  for (const BatchResult& result : results) {
    damaged.insert(result.damaged.begin(), result.damaged.end());
    damaged_packs_.insert(result.damaged_packs.begin(), result.damaged_packs.end());
  }
  if (damaged.empty()) return OkStatus();
  if (const Status why = context_.repository.UnlessExpired(id_, Corruption("")); why.code() != Code::kCorruption) return why;
  for (size_t at = 0; at < part.entries.size(); ++at) {
    Entry& entry = part.entries[at];
    bool is_damaged = false;
    for (size_t block = 0; block < entry.blocks.size(); ++block)
      is_damaged = is_damaged || damaged.contains(BlockPath(part.first + at, block));
    if (!is_damaged) continue;
    TUSK_TRY(files_.Delete(entry.path, false, dfs::Trash::kSkip));
    TurnIntoPlaceholder(entry);
  }
  return WriteInodes(part);
}

Status StagedTree::JoinBlocks(const Part& part, size_t at, size_t joined) {
  const Entry& entry = part.entries[at];
  if (entry.blocks.empty()) return OkStatus();
  std::vector<std::string> blocks;
  for (size_t block = joined; block < entry.blocks.size(); ++block) {
    blocks.push_back(BlockPath(part.first + at, block));
    if (blocks.size() == kMaxPathsPerRequest || block + 1 == entry.blocks.size())
      TUSK_TRY(files_.Concat(entry.path, std::exchange(blocks, {})));
  }
  TUSK_ASSIGN(const dfs::FileStatus file, files_.Stat(entry.path));
  return file.length == entry.length ? OkStatus() : LengthDiffers(entry);
}

}  // namespace tusk::cluster::backup
