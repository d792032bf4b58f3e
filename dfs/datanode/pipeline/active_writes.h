// The writes that a DataNode is receiving, so that the NameNode can have one interrupted. That makes an idle writer of any kind
// notice that its pipeline has lost a node, and it stops the block from growing if the writer does not react.
//
// Thread: any.
#pragma once

#include <functional>
#include <map>
#include <mutex>
#include <utility>

#include "dfs/protocol/types.h"

namespace tusk::dfs::datanode {

class ActiveWrites {
  using Handler = std::function<void(DataNodeId blamed)>;
  using Handlers = std::multimap<std::pair<BlockId, Generation>, Handler>;

 public:
  // Lists a write for its own lifetime. The handler must not block.
  class Entry {
   public:
    Entry(ActiveWrites& writes, const Block& block, Handler handler) : writes_(writes) {
      const std::lock_guard lock(writes_.mutex_);
      place_ = writes_.handlers_.emplace(std::pair(block.id, block.generation), std::move(handler));
    }
    ~Entry() {
      const std::lock_guard lock(writes_.mutex_);
      writes_.handlers_.erase(place_);
    }
    Entry(const Entry&) = delete;
    Entry& operator=(const Entry&) = delete;

   private:
    ActiveWrites& writes_;
    Handlers::iterator place_;
  };

  // Does nothing if the writer has moved on to another generation.
  void Interrupt(const Block& block, DataNodeId blamed) {
    const std::lock_guard lock(mutex_);
    const auto [begin, end] = handlers_.equal_range({block.id, block.generation});
    for (auto write = begin; write != end; ++write) write->second(blamed);
  }

 private:
  std::mutex mutex_;
  Handlers handlers_;
};

}  // namespace tusk::dfs::datanode
