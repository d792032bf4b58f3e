// What the console keeps for its users: small JSON objects, each a file in /user/NAME/.console/COLLECTION of the DFS.
//
// The files are read and written with their user's rights, and only that user can enter the directory.
// Durability: an object is on disk, whole, when Write returns.
// Errors:     kUnavailable, with the reason that the DFS gave.
// Thread:     any.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "cluster/console/sql/messages.h"
#include "dfs/client/users.h"

namespace tusk::console {

// The limit of one collection. More is never read.
inline constexpr uint64_t kMaxCollectionBytes = 32 << 20;

struct Collection {
  std::string user, name;
};

// An id has up to 64 digits, lower-case letters and hyphens. Files with other names are ignored.
bool IsStoredId(std::string_view id);

class UserStore {
 public:
  using Check = Status (*)(const json::object&);

  explicit UserStore(dfs::ClientOptions options);

  // Returns the size of each object by its id.
  Result<std::map<std::string, uint64_t>> List(const Collection& collection);
  // Users can change their files, so an object must pass `check`.
  Result<std::optional<json::object>> Read(const Collection& collection, const std::string& id, Check check);
  Result<std::map<std::string, json::object>> ReadAll(const Collection& collection, Check check);
  Status Write(const Collection& collection, const std::string& id, const json::object& object);
  // Succeeds also if there is no such object.
  Status Delete(const Collection& collection, const std::string& id);

 private:
  Result<std::shared_ptr<dfs::FileSystem>> FilesOf(const Collection& collection);

  dfs::Users users_;
};

}  // namespace tusk::console
