// The files of a source or target, by their place in the target.
//
// Thread: values and pure functions.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/status.h"
#include "dfs/protocol/types.h"

namespace tusk::mr::distcp {

// A key is a path relative to the target: "/a/b", or "" for the target itself. A directory sorts before its contents.
using Tree = std::map<std::string, dfs::FileStatus, std::less<>>;

inline std::string PathBelow(const std::string& root, std::string_view key) {
  return root == "/" && !key.empty() ? std::string(key) : root + std::string(key);
}

// `key` must not be empty.
inline std::string_view ParentKey(std::string_view key) { return key.substr(0, key.rfind('/')); }

struct Failure {
  std::string path;
  Status status;
  // Only failures to read the source are excused by -i.
  bool is_of_source = false;
};

}  // namespace tusk::mr::distcp
