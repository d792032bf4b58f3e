// The cluster's record of revoked tokens and ended jobs. It runs in the NameNode; other daemons copy it (token_follower.h).
//
// Durability: a revocation is synced, and committed by the group of NameNodes, before it is acknowledged.
// Recovery:   the file `tokens` is read at the start. A damaged file stops the start, because it would admit revoked tokens.
// Thread:     handlers run on the server's loop, and all changes on one thread of the registry.
// Owner:      the NameNode, which destroys it after its server has stopped.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "common/base/result.h"
#include "common/rpc/server.h"

namespace tusk::security {

class TokenRegistry {
 public:
  // Only the leading NameNode answers. Both functions run on the server's loop.
  struct Replication {
    // Returns the term in which this NameNode leads, once a majority has confirmed that.
    std::function<Task<Result<uint64_t>>()> confirm_lead{};
    // Commits Text(), if this NameNode still leads in that term.
    std::function<Task<Status>(uint64_t term)> publish{};
  };
  // Reads the state in `directory` and adds the registry's methods to `server`. Returns null if connections are plain.
  static Result<std::unique_ptr<TokenRegistry>> Open(const std::string& directory, rpc::Server& server, Replication replication);
  ~TokenRegistry();

  // Returns the state as the file has it. Any thread.
  std::string Text() const;
  // Takes the leader's state, in the background. Any thread.
  void Replace(std::string text);
  // Whether the state includes the key that signs the tokens of jobs.
  bool holds_key() const;

 private:
  struct Impl;
  explicit TokenRegistry(std::unique_ptr<Impl> impl);
  const std::unique_ptr<Impl> impl_;
};

}  // namespace tusk::security
