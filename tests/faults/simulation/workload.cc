#include "tests/faults/simulation/workload.h"

#include <algorithm>

#include "common/base/try.h"
#include "dfs/client/atomic_change.h"
#include "tests/faults/simulation/kernel/scheduler.h"
#include "tests/faults/simulation/verifier.h"

namespace tusk::sim {
namespace {

// Around what matters: nothing, a chunk, a packet, a block (16 KiB), several.
uint64_t ChooseLength(Random& random) {
  static constexpr uint64_t kBorders[] = {0, 512, 4096, 16384, 32768};
  const uint64_t border = kBorders[random.Below(std::size(kBorders))];
  switch (random.Below(3)) {
    case 0: return border;
    case 1: return border + random.Below(700);
    default: return random.Below(40'000);
  }
}

// An operation may fail, but not by denying what nobody else changes: that is how one that was done twice, or never, shows
// itself.
std::string Denied(const std::string& operation, const std::string& path, const Status& status) {
  const bool is_denial = status.code() == Code::kNotFound || status.code() == Code::kAlreadyExists ||
                         status.code() == Code::kFailedPrecondition || dfs::IsFailedCondition(status);
  if (!is_denial) return {};
  return operation + " of " + path + " was denied what is certain: " + status.ToString();
}

enum Operation : uint8_t {
  kWrite,
  kRename,
  kDelete,
  kRead,
  kAppend,
  kTruncate,
  kConcat,
  kMakeFolder,
  kWriteLog,
  kReadLog,
  kAppendShared,
  kTakeSnapshot,
  kReadSnapshot,
  kDeleteSnapshot,
  kSetReplication,
};
constexpr uint64_t kOperationWeights[] = {8, 2, 2, 2, 2, 2, 2, 1, 4, 4, 3, 2, 1, 1, 1};
static_assert(std::size(kOperationWeights) == kSetReplication + 1);

}  // namespace

Workload::Shared::Shared(const RunPlan& run_plan, Random& random)
    : plan(run_plan), mix(kOperationWeights, plan.is_swarm, random) {}

std::string Workload::Step() {
  // Most operations need a file.
  if (files_ == 0) return random_.OneIn(3) ? WriteLog() : Write();
  switch (static_cast<Operation>(shared_.mix.Draw(random_))) {
    case kWrite: return Write();
    case kRename: return Rename();
    case kDelete: return Delete();
    case kRead: return Read();
    case kAppend: return Append();
    case kTruncate: return Truncate();
    case kConcat: return Concat();
    case kMakeFolder: return MakeFolder();
    case kWriteLog: return WriteLog();
    case kReadLog: return ReadLog();
    case kAppendShared: return shared_.log.Append(fs_, random_, longest_pause_, promised_);
    case kTakeSnapshot:
      if (shared_.snapshots.Take(fs_, folder_)) promised_();
      break;
    case kReadSnapshot: return shared_.snapshots.ReadAny(fs_, random_);
    case kDeleteSnapshot: shared_.snapshots.DeleteAny(fs_, random_); break;
    case kSetReplication: return SetReplication();
  }
  return {};
}

// It is never lower than the faults assume, nor higher than the number of nodes.
std::string Workload::SetReplication() {
  const auto picked = model_.PickClosed(random_);
  if (!picked || !model_.Claim(picked->first)) return {};
  const int replication = shared_.plan.replication;
  Status done = fs_.SetReplication(picked->first, static_cast<uint16_t>(std::min(replication + 1, shared_.plan.datanodes)));
  Scheduler::Get().Sleep(static_cast<Nanos>(random_.Below(static_cast<uint64_t>(longest_pause_))));
  if (done.ok()) done = fs_.SetReplication(picked->first, static_cast<uint16_t>(replication));
  if (!done.ok()) return Denied("setrep", picked->first, done);
  model_.Release(picked->first);
  return {};
}

std::string Workload::Write() {
  const std::string path = NewPath();
  const FileState state{.seed = random_() | 1, .most = ChooseLength(random_)};
  const bool is_copy = random_.Below(4) == 0;
  const Nanos begin = Scheduler::Get().now();
  const Status written = is_copy ? WriteCopy(path, state) : WriteFile(path, state);
  // The NameNode discards the unfinished copy of a writer that it has not heard for so long.
  const bool may_be_discarded =
      is_copy && shared_.lease_hard_limit && Scheduler::Get().now() - begin >= *shared_.lease_hard_limit;
  if (may_be_discarded && written.code() == Code::kNotFound) return {};
  if (!written.ok()) return Denied("write", path, written);
  model_.Release(path);
  return {};
}

Status Workload::WriteFile(const std::string& path, FileState state) {
  const uint64_t length = state.most;
  const uint64_t pieces = 1 + random_.Below(4);
  model_.Claim(path);
  model_.Set(path, {std::nullopt, state});
  TUSK_ASSIGN(auto out, fs_.Create(path, {.bytes_follow = random_.Below(2) == 0}));
  model_.Set(path, {state});
  uint64_t at = 0;
  for (uint64_t piece = 1; piece <= pieces; ++piece) {
    const uint64_t end = length * piece / pieces;
    TUSK_TRY(out->Write(Content(state.seed, state.base + at, end - at)));
    at = end;
    if (piece == pieces) break;
    switch (random_.Below(4)) {
      case 0: {
        TUSK_TRY(out->Sync());
        state.least = at;
        Owe(path, {state});
        break;
      }
      case 1: TUSK_TRY(out->Flush()); break;
      case 2: Scheduler::Get().Sleep(static_cast<Nanos>(random_.Below(static_cast<uint64_t>(longest_pause_)))); break;
      default: break;
    }
  }
  TUSK_TRY(out->Close());
  state.least = length;
  Owe(path, {state});
  return OkStatus();
}

std::string Workload::WriteLog() {
  const std::string path = NewPath();
  const Status written = SyncRecords(path);
  return written.ok() ? std::string() : Denied("write", path, written);
}

// The path stays claimed, so the log only ever grows, and readers need no claim.
Status Workload::SyncRecords(const std::string& path) {
  FileState state{.seed = random_() | 1};
  model_.Claim(path);
  model_.Set(path, {std::nullopt, state});
  TUSK_ASSIGN(auto out, fs_.Create(path));
  model_.Set(path, {state});
  model_.AddLog(path);
  const uint64_t longest_record = random_.OneIn(4) ? 3000 : 400;
  for (uint64_t records = 1 + random_.Below(40); records > 0; --records) {
    const uint64_t begin = state.most;
    state.most += 1 + random_.Below(longest_record);
    model_.Set(path, {state});
    TUSK_TRY(out->Write(Content(state.seed, begin, state.most - begin)));
    if (random_.OneIn(8)) TUSK_TRY(out->Flush());
    if (random_.OneIn(8)) Scheduler::Get().Sleep(static_cast<Nanos>(random_.Below(static_cast<uint64_t>(longest_pause_ / 4))));
    if (random_.OneIn(6)) continue;
    TUSK_TRY(out->Sync());
    state.least = state.most;
    model_.Set(path, {state});
    if (random_.OneIn(8)) promised_();
  }
  if (random_.OneIn(2)) {
    open_logs_.push_back(std::move(out));
    return OkStatus();
  }
  TUSK_TRY(out->Close());
  state.least = state.most;
  Owe(path, {state});
  return OkStatus();
}

std::string Workload::ReadLog() {
  if (model_.logs().empty()) return {};
  const std::string path = model_.logs()[random_.Below(model_.logs().size())];
  FileState owed = *model_.paths().at(path).front();
  owed.most = UINT64_MAX;
  const Verdict verdict = CheckContent(fs_, path, {owed});
  return verdict.broken ? verdict.text : std::string();
}

Status Workload::WriteCopy(const std::string& path, FileState state) {
  state.least = state.most;
  model_.Claim(path);
  model_.Set(path, {std::nullopt, state});
  TUSK_ASSIGN(auto out, fs_.Create(UnfinishedCopyOf(path), {.becomes = path}));
  TUSK_TRY(out->Write(Content(state.seed, state.base, state.most)));
  const dfs::AttributeChange version{
      .kind = dfs::AttributeChange::Kind::kVersionXattr, .path = UnfinishedCopyOf(path), .xattr = {"user.version", ""}};
  TUSK_TRY(IsConditional() ? dfs::CloseAtomically(*out, {dfs::PathCondition::Absent(path)}, {version}) : out->Close());
  Owe(path, {state});
  return OkStatus();
}

void Workload::Owe(const std::string& path, const PathState& state) {
  model_.Set(path, {state});
  promised_();
}

std::string Workload::Append() {
  const auto picked = model_.PickClosed(random_);
  if (!picked || !model_.Claim(picked->first)) return {};
  const std::string& path = picked->first;
  FileState state = picked->second;
  const uint64_t begin = state.least;
  state.most = begin + ChooseLength(random_) / 2;
  model_.Set(path, {state});
  const Status appended = [&]() -> Status {
    TUSK_ASSIGN(auto out, fs_.Append(path));
    TUSK_TRY(out->Write(Content(state.seed, state.base + begin, state.most - begin)));
    return out->Close();
  }();
  if (!appended.ok()) return Denied("append", path, appended);
  state.least = state.most;
  Owe(path, {state});
  model_.Release(path);
  return {};
}

std::string Workload::Truncate() {
  const auto picked = model_.PickClosed(random_);
  if (!picked || !model_.Claim(picked->first)) return {};
  const std::string& path = picked->first;
  FileState cut = picked->second;
  cut.least = cut.most = random_.Below(cut.most + 1);
  model_.Doubt(path, cut);
  if (const Status done = fs_.Truncate(path, cut.most); !done.ok()) return Denied("truncate", path, done);
  Owe(path, {cut});
  model_.Release(path);
  return {};
}

std::string Workload::Read() {
  const auto picked = model_.PickClosed(random_);
  if (!picked || !model_.Claim(picked->first)) return {};
  const Verdict verdict = CheckFile(fs_, picked->first, {picked->second});
  if (!verdict.broken) model_.Release(picked->first);
  return verdict.broken ? verdict.text : std::string();
}

std::string Workload::Rename() {
  const auto picked = model_.PickClosed(random_);
  if (!picked || !model_.Claim(picked->first)) return {};
  const std::string to = NewPath();
  model_.Claim(to);
  model_.BeginRename(picked->first, to);
  if (const Status done = fs_.Rename(picked->first, to); !done.ok()) return Denied("rename", picked->first, done);
  model_.EndRename(picked->first, to);
  promised_();
  model_.Release(to);
  return {};
}

std::string Workload::Concat() {
  const auto picked = model_.PickClosed(random_);
  if (!picked || !model_.Claim(picked->first)) return {};
  const std::string& target = picked->first;
  const std::string source = NewPath();
  FileState more = picked->second;
  more.base += more.most;
  more.least = 0;
  more.most = 1 + ChooseLength(random_) / 2;
  if (const Status written = WriteFile(source, more); !written.ok()) {
    model_.Release(target);
    return Denied("write", source, written);
  }
  model_.BeginConcat(target, source);
  const Status done = IsConditional()
                          ? dfs::ChangeAtomically(fs_, {.conditions = {{.path = source}}, .joined = {target, source}}).status()
                          : fs_.Concat(target, {source});
  if (!done.ok()) return Denied("concat", target, done);
  model_.EndConcat(target, source);
  promised_();
  model_.Release(target);
  return {};
}

std::string Workload::MakeFolder() {
  const std::string made = here_ + "/d" + std::to_string(++files_);
  const Status done = IsConditional() ? dfs::ChangeAtomically(fs_, {.directories = {made}}).status() : fs_.Mkdirs(made);
  if (!done.ok()) return Denied("mkdirs", made, done);
  model_.AddFolder(made);
  promised_();
  if (random_.OneIn(2)) here_ = made;
  return {};
}

std::string Workload::Delete() {
  const auto picked = model_.PickClosed(random_);
  if (!picked || !model_.Claim(picked->first)) return {};
  model_.Doubt(picked->first, std::nullopt);
  const auto deleted = [&]() -> Result<bool> {
    if (!IsConditional()) return fs_.Delete(picked->first, false);
    TUSK_TRY(dfs::ChangeAtomically(fs_, {.conditions = {{.path = picked->first}}, .removals = {picked->first}}).status());
    return true;
  }();
  if (!deleted.ok()) return Denied("delete", picked->first, deleted.status());
  Owe(picked->first, std::nullopt);
  if (!*deleted) return "an acknowledged file was not there to be deleted: " + picked->first;
  return {};
}

}  // namespace tusk::sim
