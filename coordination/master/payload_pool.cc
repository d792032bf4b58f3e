#include "coordination/master/payload_pool.h"

#include <utility>

namespace tusk::coordination {
namespace {

constexpr size_t kMaxPooledPayloadBytes = 512;
constexpr size_t kMaxFreePayloadBlocks = 64;

}  // namespace

std::shared_ptr<const std::vector<std::byte>> PayloadPool::Keep(std::vector<std::byte> payload) {
  if (payload.size() > kMaxPooledPayloadBytes) return std::make_shared<const std::vector<std::byte>>(std::move(payload));
  if (!current_ || used_ == current_->size()) {
    current_ = TakeBlock();
    used_ = 0;
  }
  std::vector<std::byte>& buffer = (*current_)[used_++];
  buffer.assign(payload.begin(), payload.end());
  return {current_, &buffer};
}

std::shared_ptr<PayloadPool::Block> PayloadPool::TakeBlock() {
  std::unique_ptr<Block> block;
  if (const std::lock_guard lock(free_->mutex); !free_->blocks.empty()) {
    block = std::move(free_->blocks.back());
    free_->blocks.pop_back();
  }
  if (!block) block = std::make_unique<Block>();
  return {block.release(), [list = free_](Block* released) {
            std::unique_ptr<Block> owned(released);
            const std::lock_guard lock(list->mutex);
            if (list->blocks.size() < kMaxFreePayloadBlocks) list->blocks.push_back(std::move(owned));
          }};
}

}  // namespace tusk::coordination
