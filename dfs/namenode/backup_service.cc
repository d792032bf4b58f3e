#include "dfs/namenode/backup_service.h"

#include <glog/logging.h>

#include <algorithm>

#include "dfs/namenode/image/snapshots.h"
#include "dfs/namenode/member.h"
#include "dfs/namenode/ops/note_synced.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/namenode/storage_folder.h"

namespace tusk::dfs::namenode {
namespace {

using BackupRequest = metadata::wire::ChunkRequest::Reader;
using BackupReply = metadata::wire::ChunkReply::Builder;

Status CheckBackupUser(Core& core, const std::string& user) {
  capnp::MallocMessageBuilder message;
  auto caller = message.initRoot<wire::CallerId>();
  caller.setUser(user);
  return CheckAdmin(core, caller.asReader(), "back up the namespace");
}

Task<Status> AdmitBackup(Core& core, const CallContext& call, std::string user) {
  // Where peers prove who they are, the server has already refused all but the holders of a daemon's credentials.
  if (call.identity != nullptr) co_return OkStatus();
  const Status allowed = CheckBackupUser(core, user);
  if (allowed.code() != Code::kUnavailable) co_return allowed;
  TUSK_CO_TRY(co_await AwaitGroups(core, call, user));
  co_return CheckBackupUser(core, user);
}

// Returns the index of an image that holds everything acknowledged so far.
Task<Result<coordination::LogIndex>> SaveImageForBackup(Core& core) {
  if (core.safe_mode.disk_full()) co_return Status(Code::kNoSpace, "no image can be written: " + core.safe_mode.reason());
  const Status noted = co_await NoteAllSyncedLengths(core);
  LOG_IF(WARNING, !noted.ok()) << "the backup may lack the synced lengths of open files: " << noted;
  TUSK_CO_ASSIGN(const SavedImage saved, co_await core.snapshots->SaveAtLeast(core.state->applied()));
  co_return saved.applied;
}

struct ImageChunk {
  std::string data;
  metadata::SmallFiles small_files;
  uint64_t next = 0;
};

Result<ImageChunk> ReadImageChunk(const StorageFolder& folder, coordination::LogIndex index, uint64_t position) {
  storage::Disk& disk = storage::Disk::Posix();
  const auto file = disk.Open(ImageFolder(disk, folder.image_directory()).PathOf(index), storage::OpenMode::kRead);
  if (file.status().code() == Code::kNotFound) return Aborted("newer images have replaced the one that was being copied");
  TUSK_TRY(file.status());
  TUSK_ASSIGN(const uint64_t size, (*file)->Size());
  if (position > size) return InvalidArgument("the image ends before offset " + std::to_string(position));
  ImageChunk chunk;
  chunk.data.resize(std::min(size - position, metadata::kChunkBytes));
  TUSK_TRY(storage::ReadExactly(**file, position, std::as_writable_bytes(std::span(chunk.data))));
  if (position + chunk.data.size() < size) chunk.next = position + chunk.data.size();
  if (position > 0) return chunk;
  for (const char* name : kBackedUpFiles) {
    auto text = storage::ReadFile(disk, storage::JoinPath(folder.directory(), name));
    if (text.status().code() == Code::kNotFound) continue;
    TUSK_ASSIGN(chunk.small_files[name], std::move(text));
  }
  return chunk;
}

Task<Status> SendImageChunk(Member& member, const StorageFolder& folder, WorkerPool& pool, const CallContext& call,
                            BackupRequest request, BackupReply reply) {
  if (request.getPosition() == 0) {
    TUSK_CO_TRY(co_await member.ConfirmLead());
  }
  if (!member.recovered()) co_return member.NotLeader();
  const Member::Pin pin(member);
  Core& core = *member.core();
  const std::string user(ToView(request.getUser()));
  TUSK_CO_TRY(co_await AdmitBackup(core, call, user));
  coordination::LogIndex index = request.getIndex();
  const uint64_t position = request.getPosition();
  if (position == 0) {
    TUSK_CO_ASSIGN(index, co_await SaveImageForBackup(core));
    LOG(INFO) << call.peer << " takes a backup of the namespace at entry " << index;
  }
  const Result<ImageChunk> chunk = co_await pool.Run([&] { return ReadImageChunk(folder, index, position); });
  TUSK_CO_TRY(chunk.status());
  reply.setIndex(index);
  reply.setData(DataOf(chunk->data));
  reply.setNext(chunk->next);
  auto small_files = reply.initSmallFiles(static_cast<unsigned>(chunk->small_files.size()));
  unsigned next = 0;
  for (const auto& [name, text] : chunk->small_files) {
    small_files[next].setName(name);
    small_files[next++].setData(DataOf(text));
  }
  co_return OkStatus();
}

}  // namespace

void ServeNamespaceBackups(rpc::Server& server, Member& member, const StorageFolder& folder, WorkerPool& pool) {
  server.Handle(kBackUpNamespace, [&member, &folder, &pool](const CallContext& call, BackupRequest request, BackupReply reply) {
    return SendImageChunk(member, folder, pool, call, request, reply);
  });
}

}  // namespace tusk::dfs::namenode
