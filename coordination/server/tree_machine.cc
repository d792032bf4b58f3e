#include "coordination/server/tree_machine.h"

#include <glog/logging.h>

#include <array>
#include <cstdio>
#include <utility>

#include "common/base/try.h"
#include "coordination/server/membership.h"
#include "coordination/server/snapshot_file.h"
#include "coordination/tree/path.h"
#include "coordination/tree/snapshot.h"

namespace tusk::coordination {
namespace {

constexpr std::string_view kSnapshotPrefix = "snapshot-";
constexpr std::string_view kHalfMade = ".tmp";
constexpr char kHistoryChunk = 3, kAnswersChunk = 4, kUnmadeChunk = 5;  // beside the chunks of tree/snapshot.h
constexpr size_t kChunkBytes = 1 << 20;                                 // a few milliseconds of the loop

int64_t VersionOfMembers(const Tree& tree) { return tree.nodes().StatOf(tree.Find(kConfigPath)).mzxid; }

Result<Snapshot> LoadTree(storage::Disk& disk, const std::string& path, Tree* tree) {
  SnapshotReader reader(*tree);
  bool has_history = false;
  TUSK_ASSIGN(Snapshot snapshot, ReadSnapshotFile(disk, path, [&](std::string_view chunk) -> Status {
                if (chunk.starts_with(kUnmadeChunk)) {
                  return tree->DecodePartialChanges(chunk.substr(1))
                             ? OkStatus()
                             : Corruption(path + " has a part of a change whose session is not there");
                }
                const bool is_history = chunk.starts_with(kHistoryChunk);
                if (!is_history && !chunk.starts_with(kAnswersChunk)) return reader.Take(chunk);
                has_history |= is_history;
                chunk.remove_prefix(1);
                const bool read = is_history ? tree->history().Decode(chunk) : tree->DecodeAnswers(chunk);
                return read ? OkStatus()
                            : Corruption(path + " has a malformed history, or answers of sessions that are not there");
              }));
  TUSK_TRY(reader.Finish().WithContext(path));
  if (!has_history) tree->history().Forget(tree->time_ms());  // of an older version
  const int64_t told = VersionOfMembers(*tree);
  if (told != 0) tree->RestateMembers(ClientConfiguration(snapshot.configuration, static_cast<LogIndex>(told)));
  return snapshot;
}

}  // namespace

Result<std::unique_ptr<TreeMachine>> TreeMachine::Open(storage::Disk& disk, WorkerPool& pool, std::string directory) {
  std::unique_ptr<TreeMachine> machine(new TreeMachine(disk, pool, std::move(directory)));
  TUSK_TRY(disk.CreateDirectories(machine->directory_));
  TUSK_ASSIGN(const auto files, disk.List(machine->directory_));
  std::string newest;
  for (const auto& file : files) {  // by name, which is by index
    const std::string path = storage::JoinPath(machine->directory_, file.name);
    if (!file.name.starts_with(kSnapshotPrefix)) continue;
    if (file.name.ends_with(kHalfMade)) {
      TUSK_TRY(disk.Remove(path));
    } else {
      newest = path;
    }
  }
  if (newest.empty()) return machine;
  TUSK_ASSIGN(Snapshot snapshot, LoadTree(disk, newest, machine->tree_.get()));
  machine->applied_ = snapshot.index;
  machine->term_ = snapshot.term;
  machine->configuration_ = snapshot.configuration;
  machine->snapshot_ = std::move(snapshot);
  return machine;
}

void TreeMachine::Connect(Callbacks callbacks) {
  callbacks_ = std::move(callbacks);
  tree_->set_listener(callbacks_.listener);
}

std::string TreeMachine::PathOf(const std::string& directory, LogIndex index) {
  std::array<char, 17> text{};
  std::snprintf(text.data(), text.size(), "%016llx", static_cast<unsigned long long>(index));
  return storage::JoinPath(directory, std::string(kSnapshotPrefix) + text.data());
}

void TreeMachine::Apply(std::span<const raft::Entry> entries) {
  for (const raft::Entry& entry : entries) {
    applied_ = entry.index;
    term_ = entry.term;
    if (entry.payload == nullptr) continue;
    log_bytes_ += entry.payload->size();
    if (entry.type == EntryType::kConfiguration) {
      auto members = raft::DecodeConfiguration(*entry.payload);
      CHECK(members) << "entry " << entry.index << " of the coordination log names no members";
      configuration_ = std::move(*members);
      tree_->SetMembers(entry.index, ClientConfiguration(configuration_, entry.index));
    } else if (entry.type == EntryType::kData) {
      const std::string_view bytes(reinterpret_cast<const char*>(entry.payload->data()), entry.payload->size());
      // To go on without it would be another state than that of the others.
      CHECK(tree_->Apply(entry.index, bytes, &outcome_))
          << "entry " << entry.index << " of the coordination log is not a command";
      if (callbacks_.applied) callbacks_.applied(tree_->last_command(), outcome_);
    }
  }
}

int64_t TreeMachine::ConfigurationVersion() const { return VersionOfMembers(*tree_); }

void TreeMachine::OnRole(raft::Role role, Term term, raft::NodeId leader) {
  if (callbacks_.role) callbacks_.role(role, term, leader);
}

Task<Status> TreeMachine::Install(Snapshot snapshot) {
  auto tree = std::make_shared<Tree>();
  const std::string path = PathOf(directory_, snapshot.index);
  const Status read = co_await pool_.Run([&]() -> Status {
    TUSK_TRY(LoadTree(disk_, snapshot.path, tree.get()).status());
    TUSK_TRY(disk_.Rename(snapshot.path, path));
    TUSK_TRY(disk_.SyncDirectory(directory_));
    return RemoveOlder(path);
  });
  TUSK_CO_TRY(read);
  snapshot.path = path;
  ++replacements_;  // a snapshot that is being written belongs to the old tree
  tree_ = std::move(tree);
  tree_->set_listener(callbacks_.listener);
  applied_ = snapshot.index;
  term_ = snapshot.term;
  configuration_ = snapshot.configuration;
  snapshot_ = std::move(snapshot);
  log_bytes_ = 0;
  if (callbacks_.replaced) callbacks_.replaced();
  co_return OkStatus();
}

Task<Status> TreeMachine::Save() {
  if (saving_) co_return Aborted("a snapshot of the coordination tree is being written already");
  if (snapshot_ && snapshot_->index == applied_) co_return OkStatus();
  saving_ = true;
  Snapshot snapshot{applied_, term_, configuration_, PathOf(directory_, applied_)};
  const uint64_t replacements = replacements_;
  const uint64_t covered = log_bytes_;
  Status saved = co_await Write(snapshot);
  if (saved.ok()) saved = co_await pool_.Run([&] { return RemoveOlder(snapshot.path); });
  if (saved.ok() && replacements == replacements_) {
    snapshot_ = std::move(snapshot);
    log_bytes_ -= covered;
  }
  saving_ = false;
  co_return saved;
}

Task<Status> TreeMachine::SaveAs(std::string path) {
  CHECK(!std::exchange(saving_, true));
  Snapshot snapshot{applied_, term_, configuration_, std::move(path)};
  const Status written = co_await Write(std::move(snapshot));
  saving_ = false;
  co_return written;
}

Task<Status> TreeMachine::Write(Snapshot snapshot) {
  const uint64_t replacements = replacements_;
  const std::shared_ptr<Tree> tree = tree_;  // Install may put another in its place meanwhile
  std::optional<SnapshotWriter> writer(*tree);
  ByteWriter history;  // of the same moment, as what follows
  history.Bytes({&kHistoryChunk, 1});
  tree->history().Encode(&history);
  const std::vector<std::string> answers = tree->EncodeAnswers(kChunkBytes);
  const std::vector<std::string> partial_change = tree->EncodePartialChanges();
  std::unique_ptr<SnapshotFileWriter> file;
  std::string chunk;
  const Status created = co_await pool_.Run([&]() -> Status {
    TUSK_ASSIGN(file, SnapshotFileWriter::Create(disk_, snapshot));
    return OkStatus();
  });
  TUSK_CO_TRY(created);
  while (replacements == replacements_ && writer->Next(kChunkBytes, &chunk)) {
    TUSK_CO_TRY(co_await pool_.Run([&] { return file->Append(chunk); }));
  }
  if (replacements != replacements_) co_return Aborted("another snapshot took the place of the state that was being written");
  // The disk still has the right state, which the next start finds; with this snapshot it would be gone.
  CHECK(writer->digest_matches())
      << "the coordination tree in memory is not what the log has made of it: the memory is damaged, or "
         "there is a defect. The process ends; start it again";
  writer.reset();
  co_return co_await pool_.Run([&]() -> Status {
    TUSK_TRY(file->Append(history.view()));
    for (const std::string& piece : answers) TUSK_TRY(file->Append(kAnswersChunk + piece));
    for (const std::string& change : partial_change) TUSK_TRY(file->Append(kUnmadeChunk + change));
    return file->Finish();
  });
}

Status TreeMachine::RemoveOlder(const std::string& than) {
  TUSK_ASSIGN(const auto files, disk_.List(directory_));
  for (const auto& file : files) {
    const std::string path = storage::JoinPath(directory_, file.name);
    if (file.name.starts_with(kSnapshotPrefix) && !file.name.ends_with(kHalfMade) && path < than) TUSK_TRY(disk_.Remove(path));
  }
  return OkStatus();
}

}  // namespace tusk::coordination
