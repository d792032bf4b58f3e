#include "coordination/server/backup.h"

#include <algorithm>
#include <thread>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/metadata/directory.h"
#include "common/runtime/loop_thread.h"
#include "coordination/group/group_start.h"
#include "coordination/server/membership.h"
#include "coordination/server/repair.h"
#include "coordination/server/snapshot_file.h"

namespace tusk::coordination {
namespace {

constexpr uint64_t kBackupChunk = 1 << 20;
constexpr int kBackupAttempts = 100;
constexpr std::chrono::milliseconds kBackupPause{100};
constexpr std::string_view kUnfinishedBackup = ".unfinished";
constexpr LogIndex kLeftOut = LogIndex{1} << 40;  // more than any group has written since its backup
constexpr LogIndex kRestoredZxidsPerMs = 1024;    // more than any group sustains

Task<Status> SendBackup(storage::Disk& disk, WorkerPool& pool, Group& group, TreeMachine& machine,
                        wire::BackupRequest::Reader request, wire::BackupReply::Builder reply) {
  if (request.getIndex() == 0) {
    TUSK_CO_TRY((co_await group.ReadIndex()).status());
    TUSK_CO_TRY(co_await machine.Save());
    group.SnapshotSaved();
  }
  const std::optional<Snapshot> snapshot = machine.NewestSnapshot();
  if (!snapshot || (request.getIndex() != 0 && request.getIndex() != snapshot->index)) {
    co_return Aborted("a newer snapshot has taken the place of the one that was being copied; begin again");
  }
  const uint64_t offset = request.getOffset();
  std::vector<std::byte> data(kBackupChunk);
  uint64_t bytes = 0;
  const Status read = co_await pool.Run([&]() -> Status {
    TUSK_ASSIGN(const auto file, disk.Open(snapshot->path, storage::OpenMode::kRead));
    TUSK_ASSIGN(bytes, file->Size());
    TUSK_ASSIGN(const size_t held, file->ReadAt(std::min(offset, bytes), data));
    data.resize(held);
    return OkStatus();
  });
  if (read.code() == Code::kNotFound) co_return Aborted("the snapshot has just made room for a newer one; begin again");
  TUSK_CO_TRY(read);
  reply.setIndex(snapshot->index);
  reply.setBytes(bytes);
  reply.setData({reinterpret_cast<const kj::byte*>(data.data()), data.size()});
  co_return OkStatus();
}

Result<LogIndex> CopyBackup(rpc::Client& client, const net::Endpoint& peer, const std::string& secret, storage::File& file) {
  LogIndex index = 0;
  for (uint64_t offset = 0;;) {
    TUSK_ASSIGN(const auto reply, client.CallBlocking(peer, kBackup, [&](wire::BackupRequest::Builder request) {
      request.setIndex(index);
      request.setOffset(offset);
      request.setSecret(secret);
    }));
    const auto data = reply->getData();
    index = reply->getIndex();
    TUSK_TRY(file.WriteAt(offset, {reinterpret_cast<const std::byte*>(data.begin()), data.size()}));
    offset += data.size();
    if (offset >= reply->getBytes()) break;
    if (data.size() == 0) return Corruption("the coordinator at " + peer.ToString() + " sends less than it has announced");
  }
  TUSK_TRY(file.Sync());
  return index;
}

// What the old group has done since the backup is undone, and its clients do not know. So their sessions end, and no zxid is used
// again: it would be an old one to who has seen later ones, and the epoch of a lock that another holder had.
void BeginAnew(TreeMachine& machine, Term term, int64_t now_ms) {
  const LogIndex by_clock = static_cast<LogIndex>(now_ms) * kRestoredZxidsPerMs;
  const LogIndex first = by_clock > machine.applied() ? by_clock : machine.applied() + kLeftOut;
  std::vector<raft::Entry> entries = {{.index = first, .term = term, .type = EntryType::kNoop}};
  for (const auto& [id, session] : machine.tree().sessions()) {
    Command end;
    end.time_ms = machine.tree().time_ms();
    end.kind = CommandKind::kCloseSession;
    end.session = id;
    end.reason = CloseReason::kExpired;
    ByteWriter out;
    Encode(end, &out);
    const auto bytes = std::as_bytes(std::span(out.view()));
    entries.push_back({.index = entries.back().index + 1,
                       .term = term,
                       .payload = std::make_shared<const std::vector<std::byte>>(bytes.begin(), bytes.end())});
  }
  machine.Apply(entries);
}

Status RefuseToOverwrite(storage::Disk& disk, const std::string& path) {
  const Status found = disk.Stat(path).status();
  if (found.code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(found);
  return AlreadyExists(path + " exists already; name another file, or remove it first");
}

}  // namespace

void ServeBackups(rpc::Server& server, storage::Disk& disk, WorkerPool& pool, Group& group, TreeMachine& machine,
                  std::string secret) {
  server.Handle(kBackup, [&, secret = std::move(secret)](const rpc::CallContext&, auto request, auto reply) -> Task<Status> {
    TUSK_CO_TRY(CheckSecret(std::string(request.getSecret()), secret));
    co_return co_await SendBackup(disk, pool, group, machine, request, reply);
  });
}

Result<LogIndex> FetchBackup(rpc::Client& client, const net::Endpoint& peer, const std::string& secret, storage::Disk& disk,
                             const std::string& path) {
  TUSK_TRY(RefuseToOverwrite(disk, path));
  const std::string unfinished = path + std::string(kUnfinishedBackup);
  const auto fetch = [&]() -> Result<LogIndex> {
    for (int attempt = 1;; ++attempt) {
      TUSK_ASSIGN(const auto file, disk.Open(unfinished, storage::OpenMode::kTruncate));
      const auto index = CopyBackup(client, peer, secret, *file);
      if (index.ok() || index.status().code() != Code::kAborted || attempt == kBackupAttempts) return index;
      std::this_thread::sleep_for(kBackupPause);
    }
  };
  const auto verify = [&](LogIndex index) -> Status {
    TUSK_ASSIGN(const Snapshot held, ReadSnapshotFile(disk, unfinished, [](std::string_view) { return OkStatus(); }));
    return held.index == index ? OkStatus() : Corruption("the copied snapshot is another one than the coordinator has named");
  };
  const Result<LogIndex> index = fetch();
  const Status whole = index.ok() ? verify(*index) : index.status();
  if (!whole.ok()) {
    storage::RemoveIfThere(disk, unfinished).ok();  // the first error is the one to tell
    return whole;
  }
  TUSK_TRY(disk.Rename(unfinished, path));
  TUSK_TRY(disk.SyncDirectory(storage::ParentPath(path)));
  return index;
}

Result<LogIndex> BackUpFolder(storage::Disk& disk, const std::string& directory, const std::string& path) {
  TUSK_TRY(RefuseToOverwrite(disk, path));
  // Else OpenIdentity would make one.
  TUSK_TRY(disk.Stat(storage::JoinPath(directory, "identity")).status().WithContext(directory + " is no coordinator's folder"));
  TUSK_ASSIGN(const MemberIdentity identity, OpenIdentity(disk, directory));
  if (identity.cluster == 0) return FailedPrecondition(directory + " is of a coordinator that belonged to no group yet");
  TUSK_ASSIGN(const LogIndex lost_up_to, LostUpTo(disk, directory));
  if (lost_up_to != 0) {
    return FailedPrecondition(directory + " was being repaired and lacks entries up to zxid " + std::to_string(lost_up_to) +
                              "; take another member's folder, or the newest file of its folder snapshots as the backup");
  }
  TUSK_ASSIGN(const auto log, Log::Open(disk, LogOptionsOf(identity, directory)));
  LoopThread loop("backup");
  WorkerPool pool({.name = "backup-io", .threads = 1, .queue_limit = 8});
  TUSK_ASSIGN(const auto machine, TreeMachine::Open(disk, pool, storage::JoinPath(directory, "snapshots")));
  TUSK_TRY(FindStart(*log, *machine).status());  // they fit together
  if (log->last_index() > machine->applied()) {
    TUSK_TRY(log->Read(machine->applied() + 1, [&](const EntryView& view) {
      const raft::Entry entry{
          .index = view.index,
          .term = view.term,
          .type = view.type,
          .payload = std::make_shared<const std::vector<std::byte>>(view.payload.begin(), view.payload.end())};
      machine->Apply({&entry, 1});
      return OkStatus();
    }));
  }
  TUSK_TRY(loop.RunBlocking(machine->SaveAs(path)));
  return machine->applied();
}

Result<LogIndex> RestoreFolder(storage::Disk& disk, const std::string& path, const std::string& directory, int64_t now_ms) {
  // Twice: nothing is written before all of it is known to be whole.
  TUSK_ASSIGN(Snapshot snapshot, ReadSnapshotFile(disk, path, [](std::string_view) { return OkStatus(); }));
  TUSK_TRY(metadata::CheckEmptyForRestore(disk, directory));
  const MemberIdentity identity{.self = SecureRandom64() | 1, .cluster = SecureRandom64() | 1};
  const std::string snapshots = storage::JoinPath(directory, "snapshots");
  TUSK_TRY(disk.CreateDirectories(snapshots));
  snapshot.path = TreeMachine::PathOf(snapshots, snapshot.index);
  // Its addresses are those of its settings when it starts.
  snapshot.configuration = {{identity.self}, {}, {{identity.self, ToText({.address = {}, .client_address = {}, .number = 1})}}};
  TUSK_ASSIGN(const auto writer, SnapshotFileWriter::Create(disk, snapshot));
  TUSK_TRY(ReadSnapshotFile(disk, path, [&](std::string_view chunk) { return writer->Append(chunk); }).status());
  TUSK_TRY(writer->Finish());
  LoopThread loop("restore");
  WorkerPool pool({.name = "restore-io", .threads = 1, .queue_limit = 8});
  TUSK_ASSIGN(const auto machine, TreeMachine::Open(disk, pool, snapshots));
  BeginAnew(*machine, snapshot.term, now_ms);
  TUSK_TRY(loop.RunBlocking(machine->Save()));
  TUSK_ASSIGN(const auto log, Log::Open(disk, LogOptionsOf(identity, directory)));
  TUSK_TRY(log->SetHardState({.term = snapshot.term, .voted_for = raft::kNobody}));  // terms never fall
  TUSK_TRY(storage::WriteFileAtomically(disk, storage::JoinPath(directory, kRestoredFile), ""));
  TUSK_TRY(SaveIdentity(disk, directory, identity));
  return snapshot.index;
}

}  // namespace tusk::coordination
