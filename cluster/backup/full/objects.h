// The place that stores a repository: named strings of bytes in one level of directories.
//
// Errors:     kNotFound is always the place's own answer.
// Durability: an object appears whole or not at all, and is on disk when Put returns.
// Thread:     any; calls block.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "common/base/try.h"
#include "common/s3/account.h"
#include "dfs/client/file_system.h"
#include "mapreduce/distcp/webhdfs_login.h"

namespace tusk::cluster::backup {

class Objects {
 public:
  virtual ~Objects() = default;
  virtual Status Put(const std::string& name, std::string_view bytes) = 0;
  // Replaces `out`, with fewer bytes if the object ends earlier.
  virtual Status Read(const std::string& name, uint64_t offset, uint64_t bytes, std::string* out) = 0;
  Result<std::string> Get(const std::string& name, uint64_t max_bytes) {
    std::string bytes;
    TUSK_TRY(Read(name, 0, max_bytes, &bytes));
    return bytes;
  }
  // Returns the names in a directory, or for an empty text the directories, with their sizes. A missing directory has none.
  virtual Result<std::map<std::string, uint64_t>> List(const std::string& directory) = 0;
  // Deletes an object or a directory, and succeeds if there is none.
  virtual Status Delete(const std::string& name) = 0;
};

// Whether a read has failed over the object itself, so that it is no use to try again.
inline bool IsLossOfObject(const Status& read) {
  return read.code() == Code::kNotFound || read.code() == Code::kCorruption || read.code() == Code::kIoError;
}

struct Place {
  // As in mapreduce/distcp/location.h, but empty for a local directory.
  std::string server, path;
  s3::Account account{};
  mr::distcp::WebHdfsLogin login{};
  static void Fields(auto& self, auto visit) {
    visit(self.server, self.path, self.account, self.login.token, self.login.authorities);
  }
};

Result<Place> ParsePlace(const std::string& word, const config::Config& config, const dfs::FileSystem& own);
Result<std::unique_ptr<Objects>> OpenObjects(const Place& place, std::shared_ptr<dfs::FileSystem> own);

}  // namespace tusk::cluster::backup
