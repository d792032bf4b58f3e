// The NameNode's folder: who it belongs to, that only one process uses it, and whether its applied state may be trusted.
//
//   lock          held while a NameNode runs
//   identity      "tusk-namenode 1" newline "cluster <decimal>" newline; from the first stripe on, the 1 is a 2
//   log/          coordination/log: the truth
//   group/        coordination/master: which member of which group this is
//   state/        LevelDB: applied state, written in synced batches
//   state.ok      "tusk-state 1" newline "cluster <decimal>" newline: state/ is whole. Without it the state is rebuilt
//   image/        snapshots of the state (image/image_folder.h)
//
// A new folder gets its log before its identity. So an identity without a log always means that the log was lost, and a missing
// identity is taken from the log.
//
// Errors: kInvalidArgument: no folder is set. kAlreadyExists: another process uses it. kFailedPrecondition: not a NameNode's.
// Thread: one. Owner: NameNode; the lock ends with this object.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "common/base/result.h"
#include "common/storage/disk.h"
#include "coordination/log/log.h"

namespace tusk::dfs::namenode {

// What a backup holds besides the image: the live settings and the revoked tokens. Each may be absent.
inline constexpr const char* kBackedUpFiles[] = {"live.toml", "tokens"};

class StorageFolder {
 public:
  // Returns the folder's cluster id, or nothing if the folder is new. Refuses one that has lost its log. Changes nothing.
  static Result<std::optional<uint64_t>> Inspect(storage::Disk& disk, const std::string& directory);
  static Result<std::unique_ptr<StorageFolder>> Open(storage::Disk& disk, const std::string& directory);
  static Result<std::unique_ptr<StorageFolder>> OpenForRestore(storage::Disk& disk, const std::string& directory,
                                                               uint64_t cluster_id);
  ~StorageFolder();
  StorageFolder(const StorageFolder&) = delete;

  const std::string& directory() const { return directory_; }
  uint64_t cluster_id() const { return cluster_id_; }
  coordination::Log::Options log_options() const;
  std::string state_directory() const { return storage::JoinPath(directory_, "state"); }
  std::string settings_path() const { return storage::JoinPath(directory_, "live.toml"); }
  std::string image_directory() const { return storage::JoinPath(directory_, "image"); }

  // Writes the identity file if it is missing. Call it with the id of the log, which a new member has from the others.
  Status SaveIdentity(uint64_t cluster_id);

  // Rewrites the identity file so that releases without erasure coding refuse the folder.
  Status MarkStripes();

  bool StateIsTrusted() const;
  // What state/ has now is whole: an image that was loaded, or the beginning.
  Status TrustState();
  // The state is broken: the next start rebuilds it.
  Status DistrustState();

 private:
  StorageFolder(storage::Disk& disk, std::string directory) : disk_(disk), directory_(std::move(directory)) {}
  Status Lock();
  std::string trust_path() const { return storage::JoinPath(directory_, "state.ok"); }
  std::string trust_text() const;

  storage::Disk& disk_;
  const std::string directory_;
  int lock_ = -1;
  uint64_t cluster_id_ = 0;
};

}  // namespace tusk::dfs::namenode
