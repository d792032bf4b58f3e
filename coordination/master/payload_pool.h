// Memory for the payloads of small log entries. Hundreds of them are allocated and freed together, which defeats the fast path of
// malloc, so their buffers are reused.
//
// Thread: one for Keep. Payloads may be released on any thread, and may outlive the pool.
#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <mutex>
#include <vector>

namespace tusk::coordination {

class PayloadPool {
 public:
  std::shared_ptr<const std::vector<std::byte>> Keep(std::vector<std::byte> payload);

 private:
  // A block is reused when all of its payloads have been released.
  using Block = std::array<std::vector<std::byte>, 32>;
  struct FreeBlocks {
    std::mutex mutex;
    std::vector<std::unique_ptr<Block>> blocks;
  };
  std::shared_ptr<Block> TakeBlock();

  const std::shared_ptr<FreeBlocks> free_ = std::make_shared<FreeBlocks>();
  std::shared_ptr<Block> current_;
  size_t used_ = 0;  // of the current block
};

}  // namespace tusk::coordination
