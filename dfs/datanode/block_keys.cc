#include "dfs/datanode/block_keys.h"

#include "common/base/try.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::datanode {
namespace {

// Shorter than a writer waits for a silent DataNode (dfs.peer_silence).
constexpr std::chrono::milliseconds kPatienceForExpectedKey{500};

}  // namespace

BlockKeys::Expected::Expected(BlockKeys& keys) : keys_(keys) {
  std::lock_guard lock(keys_.mutex_);
  ++keys_.expected_;
}

BlockKeys::Expected::~Expected() {
  std::lock_guard lock(keys_.mutex_);
  --keys_.expected_;
  keys_.learnt_.notify_all();
}

uint32_t BlockKeys::Learn(capnp::List<wire::BlockKey>::Reader keys) {
  std::vector<BlockKey> learnt;
  for (const auto key : keys) {
    if (key.getId() == 0 || key.getSecret().size() != kBlockSecretBytes) continue;  // signs nothing
    learnt.push_back({key.getId(), std::string(AsView(key.getSecret())), key.getExpiresMs()});
  }
  Learn(learnt);
  return learnt.empty() ? 0 : learnt.back().id;
}

void BlockKeys::Learn(const std::vector<BlockKey>& keys) {
  if (keys.empty()) return;
  const int64_t now = clock_.WallMillis();
  std::lock_guard lock(mutex_);
  std::erase_if(keys_, [&](const auto& entry) { return entry.second.expires_ms + kTokenClockSkewMs < now; });
  for (const BlockKey& key : keys) keys_[key.id] = key;
  newest_ = keys.back().id;
  learnt_.notify_all();
}

void BlockKeys::AwaitFirst(std::chrono::milliseconds patience) const {
  std::unique_lock lock(mutex_);
  learnt_.wait_for(lock, patience, [this] { return newest_ != 0 || closed_; });
}

void BlockKeys::Close() {
  std::lock_guard lock(mutex_);
  closed_ = true;
  learnt_.notify_all();
}

uint32_t BlockKeys::newest() const {
  std::lock_guard lock(mutex_);
  return newest_;
}

Result<BlockKey> BlockKeys::Find(uint32_t id) const {
  std::unique_lock lock(mutex_);
  learnt_.wait_for(lock, kPatienceForExpectedKey, [&] { return keys_.contains(id) || expected_ == 0 || closed_; });
  if (const auto found = keys_.find(id); found != keys_.end()) return found->second;
  return Status(Code::kPermissionDenied,
                newest_ == 0 ? "this DataNode has no keys to verify block tokens yet: it has not registered at the NameNode "
                               "since it was started; try again"
                             : "the block token is signed with key " + std::to_string(id) +
                                   ", which this DataNode does not have; ask the NameNode for the block's locations again");
}

Result<std::string> BlockKeys::Sign(const BlockToken& token) const {
  TUSK_ASSIGN(const BlockKey key, Find(token.key));
  return MintToken(token, key);
}

Status BlockKeys::Check(std::string_view token, BlockId block, uint8_t modes) const {
  TUSK_ASSIGN(const BlockToken decoded, DecodeToken(token));
  TUSK_ASSIGN(const BlockKey key, Find(decoded.key));
  TUSK_TRY(VerifyToken(token, decoded, key, block, modes, clock_.WallMillis()));
  if (decoded.epoch == 0 || (modes & kReadAccess) != 0 || !fence_) return OkStatus();
  const Status current = fence_(decoded.epoch);
  if (current.code() != Code::kStaleEpoch) return current;
  return Status(Code::kStaleEpoch, "the token of block " + std::to_string(block.value()) + " is of epoch " +
                                       std::to_string(decoded.epoch) +
                                       ", and another NameNode has taken over since; ask it for a new one");
}

}  // namespace tusk::dfs::datanode
