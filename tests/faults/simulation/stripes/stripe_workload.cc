#include "tests/faults/simulation/stripes/stripe_workload.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/base/try.h"
#include "dfs/protocol/storage_policy.h"
#include "tests/faults/simulation/model.h"

namespace tusk::sim {
namespace {

constexpr char kTop[] = "/data";
constexpr char kCold[] = "/data/cold";
constexpr char kBelowCold[] = "/data/cold/below";
constexpr char kWarm[] = "/data/warm";

enum class Work : uint8_t {
  kWrite,
  kDeleteMost,
  kTakeSnapshot,
  kDeleteSnapshot,
  kChangePolicy,
  kAppend,
  kTruncate,
  kConcat,
  kRename,
  kDelete,
  kSetReplication,
};
constexpr uint64_t kWorkWeights[] = {5, 1, 2, 1, 2, 3, 3, 2, 3, 3, 1};
static_assert(std::size(kWorkWeights) == static_cast<size_t>(Work::kSetReplication) + 1);

}  // namespace

StripeWorkload::StripeWorkload(const StripePlan& plan, std::shared_ptr<dfs::FileSystem> fs, OwedFiles& owed, LossBudget& losses,
                               uint64_t seed)
    : plan_(plan),
      fs_(std::move(fs)),
      owed_(owed),
      losses_(losses),
      random_(seed),
      mix_(kWorkWeights, plan.run.is_swarm, random_) {}

Status StripeWorkload::Prepare() {
  for (const char* directory : {kBelowCold, kWarm}) TUSK_TRY(fs_->Mkdirs(directory));
  TUSK_TRY(fs_->AllowSnapshots(kTop, true));
  TUSK_TRY(WriteBlocks(plan_.code.data * (2 + random_.Below(2)) + random_.Below(3)));
  return SetPolicy(kCold, plan_.code);
}

Status StripeWorkload::WriteBlocks(uint64_t wanted) {
  for (;;) {
    uint64_t blocks = 0;
    for (const auto& [path, file] : owed_.files) {
      if (!IsInSnapshot(path) && !IsInTrash(path)) blocks += (file.bytes->size() + plan_.block_bytes / 2) / plan_.block_bytes;
    }
    if (blocks >= wanted) return OkStatus();
    TUSK_TRY(Write(random_.OneIn(4) ? kBelowCold : kCold));
  }
}

Status StripeWorkload::Step() {
  Work work = static_cast<Work>(mix_.Draw(random_));
  if (!losses_.allows_rewrites() && (work == Work::kAppend || work == Work::kTruncate)) work = Work::kRename;
  std::optional<Taken> file = work >= Work::kAppend ? TakeFile() : std::nullopt;
  if (work >= Work::kAppend && !file) work = Work::kWrite;
  switch (work) {
    case Work::kWrite: return Write(AnyDirectory());
    case Work::kDeleteMost: return DeleteMost();
    case Work::kTakeSnapshot: return TakeSnapshot();
    case Work::kDeleteSnapshot: return DeleteSnapshot();
    case Work::kChangePolicy: return ChangePolicy();
    case Work::kAppend: return Append(*file);
    case Work::kTruncate: return Truncate(*file);
    case Work::kConcat: return Concat(*file);
    case Work::kRename: return Rename(*file);
    case Work::kDelete: return Delete(file->first, file->second);
    case Work::kSetReplication: return SetReplication(*file);
  }
  return OkStatus();
}

Status StripeWorkload::RewriteSome() {
  for (int i = 0; i < 3; ++i) {
    if (const std::optional<Taken> file = TakeFile()) TUSK_TRY(random_.OneIn(2) ? Append(*file) : Truncate(*file));
  }
  return OkStatus();
}

std::optional<StripeWorkload::Taken> StripeWorkload::TakeFile() {
  std::vector<std::string> paths;
  for (const auto& [path, file] : owed_.files) {
    if (!IsInSnapshot(path)) paths.push_back(path);
  }
  if (paths.empty()) return std::nullopt;
  const auto taken = owed_.files.extract(paths[random_.Below(paths.size())]);
  return Taken{taken.key(), taken.mapped()};
}

std::string StripeWorkload::NewPath(const std::string& directory) { return directory + "/f" + std::to_string(++names_); }

std::string StripeWorkload::AnyDirectory() { return OneOf<const char*>(random_, {kCold, kCold, kBelowCold, kWarm}); }

// The last block is often nearly full, so that it joins full ones in a stripe, and often ends next to the edge of a chunk.
uint64_t StripeWorkload::DrawLength() {
  const uint64_t block = plan_.block_bytes;
  const uint64_t full = block * OneOf<uint64_t>(random_, {0, 0, 1, 1, 2});
  switch (random_.Below(4)) {
    case 0: return full + block;
    case 1: return full + block - plan_.run.chunk_bytes * random_.Below(2) - 1 + random_.Below(3);
    case 2: return full + block - random_.Below(block / 3);
    default: return full + 1 + random_.Below(block);
  }
}

// Some end with zeros, which look like the padding of a short member.
std::string StripeWorkload::DrawBytes(uint64_t length) {
  const std::vector<std::byte> content = Content(random_() | 1, 0, length);
  std::string bytes(reinterpret_cast<const char*>(content.data()), content.size());
  if (random_.OneIn(10)) std::fill(bytes.begin() + static_cast<long>(random_.Below(length)), bytes.end(), '\0');
  return bytes;
}

Status StripeWorkload::Write(const std::string& directory) {
  const std::string path = NewPath(directory);
  const std::string bytes = DrawBytes(DrawLength());
  LOG(INFO) << "simulation: writes " << bytes.size() << " bytes to " << path;
  losses_.BeginWrite();
  TUSK_TRY(Settle(dfs::WriteWholeFile(*fs_, path, bytes, {}), path, bytes, static_cast<uint16_t>(plan_.run.replication)));
  return plan_.archive_nodes > 0 && owed_.files.contains(path) ? SetStoragePolicy(path) : OkStatus();
}

// No node has an SSD, and few may have an archive.
Status StripeWorkload::SetStoragePolicy(const std::string& path) {
  const char* const name = OneOf<const char*>(random_, {"COLD", "COLD", "COLD", "WARM", "ALL_SSD", "HOT"});
  LOG(INFO) << "simulation: gives " << path << " the storage policy " << name;
  TUSK_TRY(fs_->SetStoragePolicy(path, dfs::FindStoragePolicy(name)->id));
  return random_.OneIn(3) ? fs_->SatisfyStoragePolicy(path) : OkStatus();
}

Status StripeWorkload::Append(Taken file) {
  const std::string more = DrawBytes(1 + random_.Below(plan_.block_bytes * 3 / 2));
  LOG(INFO) << "simulation: appends " << more.size() << " bytes to " << file.first;
  losses_.BeginWrite();
  const Status appended = [&]() -> Status {
    TUSK_ASSIGN(const auto out, fs_->Append(file.first));
    TUSK_TRY(out->Write(more));
    // A stripe that was begun before may be committed while the file is open.
    if (random_.OneIn(3)) Scheduler::Get().Sleep(plan_.heartbeat / 2);
    return out->Close();
  }();
  return Settle(appended, file.first, *file.second.bytes + more, file.second.replication);
}

Status StripeWorkload::Truncate(Taken file) {
  const std::string& bytes = *file.second.bytes;
  uint64_t length = random_.Below(bytes.size() + 1);
  if (random_.OneIn(4)) length -= length % OneOf<uint64_t>(random_, {plan_.run.chunk_bytes, plan_.block_bytes});
  LOG(INFO) << "simulation: truncates " << file.first << " to " << length << " bytes";
  losses_.BeginWrite();
  return Settle(fs_->Truncate(file.first, length), file.first, bytes.substr(0, length), file.second.replication);
}

Status StripeWorkload::Settle(const Status& written, const std::string& path, std::string bytes, uint16_t replication) {
  if (!written.ok()) {
    LOG(INFO) << "simulation: gives up " << path << ": " << written;
    TUSK_TRY(fs_->Delete(path, false, dfs::Trash::kSkip).status());
    losses_.EndWrite({});
    return OkStatus();
  }
  TUSK_ASSIGN(const dfs::LocatedFile located, fs_->Locate(path));
  losses_.EndWrite(located.blocks);
  OwedFile& file = owed_.files[path] = {std::make_shared<const std::string>(std::move(bytes)), replication};
  for (const dfs::LocatedBlock& each : located.blocks) file.blocks.push_back(each.block.id);
  return OkStatus();
}

Status StripeWorkload::Concat(Taken target) {
  const std::optional<Taken> source = TakeFile();
  if (source) {
    LOG(INFO) << "simulation: concatenates " << source->first << " to " << target.first;
    const Status joined = fs_->Concat(target.first, {source->first});
    if (joined.ok()) {
      target.second.bytes = std::make_shared<const std::string>(*target.second.bytes + *source->second.bytes);
      std::ranges::copy(source->second.blocks, std::back_inserter(target.second.blocks));
    } else if (joined.code() == Code::kFailedPrecondition) {  // The replications differ, or a snapshot has the source.
      LOG(INFO) << "simulation: " << joined;
      owed_.files.insert(*source);
    } else {
      return joined;
    }
  }
  owed_.files.insert(std::move(target));
  return OkStatus();
}

Status StripeWorkload::Rename(Taken file) {
  const std::string to = NewPath(AnyDirectory());
  LOG(INFO) << "simulation: renames " << file.first << " to " << to;
  TUSK_TRY(fs_->Rename(file.first, to));
  owed_.files[to] = file.second;
  return OkStatus();
}

Status StripeWorkload::Delete(const std::string& path, const OwedFile& file) {
  LOG(INFO) << "simulation: deletes " << path;
  TUSK_ASSIGN(const dfs::Removal removal, fs_->Delete(path, false, dfs::Trash::kUse));
  if (!removal.existed) return NotFound(path + " was not there to be deleted");
  if (!removal.trash.empty()) owed_.files[removal.trash] = file;
  return OkStatus();
}

Status StripeWorkload::DeleteMost() {
  const std::optional<Taken> kept = TakeFile();
  while (const std::optional<Taken> file = TakeFile()) {
    LOG(INFO) << "simulation: deletes " << file->first << " with most others";
    TUSK_TRY(fs_->Delete(file->first, false, dfs::Trash::kSkip).status());
  }
  if (kept) owed_.files.insert(*kept);
  return WriteBlocks(plan_.code.data + size_t{1});
}

// It is never lower than the loss budget assumes.
Status StripeWorkload::SetReplication(Taken file) {
  file.second.replication = static_cast<uint16_t>(OneOf(random_, {plan_.run.replication, 4, plan_.code.parity + 2}));
  LOG(INFO) << "simulation: gives " << file.first << " " << file.second.replication << " replicas";
  TUSK_TRY(fs_->SetReplication(file.first, file.second.replication));
  owed_.files.insert(std::move(file));
  return OkStatus();
}

Status StripeWorkload::TakeSnapshot() {
  if (snapshots_.size() == 2) return DeleteSnapshot();
  const std::string name = "s" + std::to_string(++names_);
  LOG(INFO) << "simulation: takes the snapshot " << name;
  TUSK_ASSIGN(const std::string snapshot, fs_->CreateSnapshot(kTop, name));
  snapshots_.push_back(name);
  for (const auto& [path, file] : std::map(owed_.files)) {
    if (!IsInSnapshot(path) && !IsInTrash(path)) owed_.files[snapshot + path.substr(std::string_view(kTop).size())] = file;
  }
  return OkStatus();
}

Status StripeWorkload::DeleteSnapshot() {
  if (snapshots_.empty()) return OkStatus();
  const std::string name = snapshots_[random_.Below(snapshots_.size())];
  LOG(INFO) << "simulation: deletes the snapshot " << name;
  std::erase(snapshots_, name);
  std::erase_if(owed_.files, [&](const auto& file) { return file.first.find("/.snapshot/" + name + "/") != std::string::npos; });
  return fs_->DeleteSnapshot(kTop, name);
}

Status StripeWorkload::ChangePolicy() {
  const std::string directory = owed_.PolicyOf(kCold).code.encodes() ? AnyDirectory() : kCold;
  const dfs::ErasureCode other = dfs::kErasureCodes[plan_.code == dfs::kErasureCodes[0] ? 1 : 0];
  if (plan_.mixes_codes && !random_.OneIn(3)) return SetPolicy(directory, other);
  if (owed_.PolicyOf(directory).code != plan_.code) return SetPolicy(directory, plan_.code);
  return SetPolicy(directory, owed_.policies.contains(directory) ? std::nullopt : std::optional(dfs::kReplicated));
}

Status StripeWorkload::SetPolicy(const std::string& directory, std::optional<dfs::ErasureCode> code) {
  LOG(INFO) << "simulation: gives " << directory << " the policy " << (code ? dfs::Name(*code) : "of its parent");
  TUSK_TRY(fs_->SetErasurePolicy(directory, code));
  if (code) {
    owed_.policies[directory] = *code;
  } else {
    owed_.policies.erase(directory);
  }
  TUSK_ASSIGN(const dfs::ErasurePolicy shown, fs_->GetErasurePolicy(kBelowCold));
  return shown == owed_.PolicyOf(kBelowCold) ? OkStatus() : Internal(std::string(kBelowCold) + " shows a wrong policy");
}

Status StripeWorkload::DeleteEverything() {
  while (!snapshots_.empty()) TUSK_TRY(DeleteSnapshot());
  LOG(INFO) << "simulation: deletes everything";
  owed_ = {};
  for (const char* directory : {kTop, "/user"}) TUSK_TRY(fs_->Delete(directory, true, dfs::Trash::kSkip).status());
  return OkStatus();
}

Status StripeWorkload::RemoveAllPolicies() {
  while (!owed_.policies.empty()) TUSK_TRY(SetPolicy(std::string(owed_.policies.begin()->first), std::nullopt));
  return OkStatus();
}

}  // namespace tusk::sim
