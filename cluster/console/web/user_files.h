// Connects to the DFS with the rights of one of the console's users.
//
// Thread: any.
#pragma once

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>

#include "dfs/client/users.h"

namespace tusk::console {

// Pages wait for the DFS, and must stay usable while it is not.
inline dfs::Users::Connect ConnectAsUsers(dfs::ClientOptions options) {
  options.timeout = std::min(options.timeout, std::chrono::milliseconds(5000));
  options.wait_out_safe_mode = false;
  return [options = std::move(options)](const std::string& user) {
    dfs::ClientOptions own = options;
    own.user = user;
    return dfs::FileSystem::Connect(std::move(own));
  };
}

}  // namespace tusk::console
