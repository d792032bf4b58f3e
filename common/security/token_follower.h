// The clients of the NameNode's token registry (token_registry.h).
//
// Thread: a follower has its own two threads, which take no signals. The functions block.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/net/endpoint.h"
#include "common/net/token_state.h"

namespace tusk::security {

// Keeps this daemon's copy of the token state current. While the NameNode is unreachable, the last copy stays in use.
class TokenFollower {
 public:
  struct Options {
    std::vector<net::Endpoint> namenodes;
    // Whether tokens are refused until the first copy has arrived. Coordinators may run without any NameNode.
    bool needs_namenode = true;
    // The JobTracker reports its running jobs with each request.
    std::function<net::RunningJobs()> running_jobs = {};
  };
  // Asks once before it returns. Returns null if connections are plain.
  static std::unique_ptr<TokenFollower> Start(Options options);
  ~TokenFollower();

 private:
  struct Impl;
  explicit TokenFollower(std::unique_ptr<Impl> impl);
  const std::unique_ptr<Impl> impl_;
};

// Returns when the revocation is on the NameNode's disk.
Status RevokeToken(const std::vector<net::Endpoint>& namenodes, const net::Identity& token);
Result<net::TokenState> FetchTokenState(const std::vector<net::Endpoint>& namenodes);

}  // namespace tusk::security
