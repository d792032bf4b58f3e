// What the calls of hdfs:// clients need of the NameNode: its own operations, and a few facts that those do not return.
//
// The facts are those of this member's applied state, without a check of permissions. A call uses them to fill in a request or to
// complete the reply of an operation, which makes the checks.
// Thread: the NameNode's loop.
#pragma once

#include <capnp/any.h>

#include <chrono>
#include <optional>
#include <string>

#include "common/rpc/server.h"
#include "dfs/protocol/types.h"

namespace tusk::dfs::hadoop {

// The identity under which the NameNode keeps a client's leases and answers.
struct ClientKey {
  uint64_t high = 0;
  uint64_t low = 0;
  bool operator==(const ClientKey&) const = default;
};

// The end of a file.
struct FileTail {
  std::optional<ClientKey> writer;  // The file is closed if there is none.
  Block last;                       // Its id is 0 if the file has no block.
  uint64_t last_offset = 0;
  bool last_is_open = false;
  uint16_t replication = 0;
};

// Whether `path` is `directory` or lies below it.
inline bool IsWithin(const std::string& path, const std::string& directory) {
  return directory == "/" || (path.starts_with(directory) && (path.size() == directory.size() || path[directory.size()] == '/'));
}

class Backend {
 public:
  enum class Role { kActive, kStandby, kStarting };  // Only a NameNode without peers is ever kStarting.
  enum class Audit { kYes, kNo };

  virtual ~Backend() = default;

  // Serves a method of dfs/protocol/methods.h exactly as if it had arrived on the request channel.
  virtual Task<Status> Run(uint16_t method, const rpc::CallContext& context, capnp::AnyStruct::Reader request,
                           capnp::AnyStruct::Builder reply, Audit audit) = 0;

  virtual Role role() const = 0;
  virtual std::chrono::milliseconds trash_interval() const = 0;
  // These two return 0 if there is none.
  virtual InodeId FileOf(BlockId block) const = 0;
  virtual InodeId InodeAt(const std::string& path) const = 0;
  virtual std::optional<FileTail> TailOf(InodeId file) const = 0;
  virtual std::optional<std::string> PathOf(InodeId inode) const = 0;
  // Returns the mode of the deepest existing directory on the way to `path`, but only if the path's parent is missing.
  virtual std::optional<uint16_t> ModeAboveMissingParent(const std::string& path) const = 0;
  virtual bool IsSnapshottable(InodeId directory) const = 0;
  // Whether the newest image is known to be younger than `seconds`, and to lack fewer than `entries` of the log.
  virtual bool HasRecentImage(uint64_t seconds, uint64_t entries) const = 0;
};

}  // namespace tusk::dfs::hadoop
