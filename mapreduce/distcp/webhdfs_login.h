// What a copy needs to reach a secured cluster over WebHDFS.
//
// Thread: values.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::mr::distcp {

struct WebHdfsLogin {
  // The value of the parameter `delegation`. Empty: the user's name is sent.
  std::string token{};
  // The certificates to trust, as PEM. Empty: the system's.
  std::string authorities{};
};

inline bool IsWebHdfs(std::string_view cluster) {
  return cluster.starts_with("webhdfs://") || cluster.starts_with("swebhdfs://");
}

// Takes a file of `hdfs fetchdt`, or the text that op=GETDELEGATIONTOKEN returns as urlString.
Result<std::string> DelegationParameterOf(std::string_view file);

}  // namespace tusk::mr::distcp
