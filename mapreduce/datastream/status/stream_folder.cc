#include "mapreduce/datastream/status/stream_folder.h"

#include <algorithm>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"

namespace tusk::stream {
namespace {

constexpr uint64_t kMaxBytes = 4096;

}  // namespace

Status ReplaceFile(dfs::FileSystem& files, const std::string& path, std::string_view text, std::optional<bool> durable) {
  const std::string until_whole = path + "." + std::to_string(SecureRandom64());
  return dfs::WriteWholeFile(files, until_whole, text, {.overwrite = true, .durable = durable, .becomes = path});
}

Status MakeFolderPrivate(dfs::FileSystem& files, const std::string& folder) {
  const auto found = files.Stat(folder);
  if (found.status().code() == Code::kNotFound) {
    TUSK_TRY(files.Mkdirs(std::string(dfs::PathParent(folder))));
    TUSK_TRY(files.Mkdirs(folder, true, dfs::NewMode{0700, 0700}));
  } else {
    TUSK_TRY(found.status());
    if (found->mode == 0755) {
      // A folder that the user has shared on purpose, or that belongs to another user, stays as it is.
      TUSK_ASSIGN(const dfs::AclStatus acl, files.GetAcl(folder));
      const Status closed = acl.entries.empty() ? files.SetPermission(folder, 0700) : OkStatus();
      if (closed.code() != Code::kPermissionDenied) TUSK_TRY(closed);
    }
  }
  // If an administrator's stop created this one, the owner could not delete the order afterwards.
  return files.Mkdirs(folder + "/orders");
}

Status WritePageKey(dfs::FileSystem& files, const std::string& folder, const std::string& key) {
  return ReplaceFile(files, folder + "/page-key", key, false);
}

Result<std::string> StatusUrl(dfs::FileSystem& files, const std::string& folder, const net::Endpoint& pages) {
  const std::string url = "http://" + pages.ToString() + "/status.json";
  const auto key = dfs::ReadWholeFile(files, folder + "/page-key", kMaxBytes);
  if (key.status().code() == Code::kNotFound) return url;
  TUSK_TRY(key.status());
  // The JobTracker sends this text in a request, and the stream's owner can write anything into the file.
  if (!std::ranges::all_of(*key, [](char c) { return c >= '0' && c <= '9'; })) {
    return Corruption(folder + "/page-key is not a number; restart the stream");
  }
  return url + "?key=" + *key;
}

Status WriteDriverAddress(dfs::FileSystem& files, const std::string& folder, const DriverAddress& address) {
  return ReplaceFile(files, folder + "/driver", address.tasks.ToString() + "\n" + address.pages.ToString() + "\n", false);
}

Result<DriverAddress> ReadDriverAddress(dfs::FileSystem& files, const std::string& folder) {
  TUSK_ASSIGN(const std::string text, dfs::ReadWholeFile(files, folder + "/driver", kMaxBytes));
  const size_t line = text.find('\n');
  if (line == text.npos || text.back() != '\n') return Unavailable("the driver of the stream " + folder + " is just starting");
  DriverAddress address;
  TUSK_ASSIGN(address.tasks, net::ParseEndpoint(text.substr(0, line)));
  TUSK_ASSIGN(address.pages, net::ParseEndpoint(text.substr(line + 1, text.size() - line - 2)));
  return address;
}

}  // namespace tusk::stream
