// The keys this DataNode verifies block tokens with, as the NameNodes hand them out.
//
// In memory only: a new process gets them when it registers. A request that comes before that waits a moment. Keys of a former
// NameNode process stay until they expire, so that its clients read on.
// Fencing: a token that carries an epoch allows changes only while that epoch is the highest. It still allows reading, which can
//          harm nothing, so that readers do not notice a failover.
// Thread:  any.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "common/base/clock.h"
#include "dfs/protocol/block_token.h"
#include "dfs/protocol/datanode.capnp.h"

namespace tusk::dfs::datanode {

class BlockKeys {
 public:
  // Exists while the node registers with a NameNode, which may send clients here before its keys have arrived. Check then waits a
  // moment for a key that it does not know.
  class Expected {
   public:
    explicit Expected(BlockKeys& keys);
    ~Expected();
    Expected(const Expected&) = delete;

   private:
    BlockKeys& keys_;
  };

  explicit BlockKeys(const Clock& clock = Clock::System()) : clock_(clock) {}

  // `fence` returns kStaleEpoch for an epoch that is over, and may block. Call this before the first Check.
  void SetFence(std::function<Status(uint64_t epoch)> fence) { fence_ = std::move(fence); }
  // The keys of one NameNode that are now valid; `newest` is the last of them. Returns its id, or 0.
  uint32_t Learn(capnp::List<wire::BlockKey>::Reader keys);
  void Learn(const std::vector<BlockKey>& keys);
  uint32_t newest() const;  // 0: none yet
  // Returns when there are keys, after `patience`, or after Close.
  void AwaitFirst(std::chrono::milliseconds patience) const;
  void Close();  // nobody waits any more
  // kPermissionDenied unless the token allows one of `modes` (BlockAccess) for the block. kStaleEpoch: see above.
  Status Check(std::string_view token, BlockId block, uint8_t modes) const;
  // Returns the token as the NameNode would have signed it, for a client that proves to have it without sending it.
  Result<std::string> Sign(const BlockToken& token) const;

 private:
  Result<BlockKey> Find(uint32_t id) const;

  const Clock& clock_;
  std::function<Status(uint64_t)> fence_;
  mutable std::mutex mutex_;
  mutable std::condition_variable learnt_;
  bool closed_ = false;
  int expected_ = 0;
  std::unordered_map<uint32_t, BlockKey> keys_;
  uint32_t newest_ = 0;
};

}  // namespace tusk::dfs::datanode
