// Keeps a DataNode from acknowledging and showing written bytes, while a backup takes its snapshot (dfs/client/backup_calls.h).
//
// Thread: any.
#pragma once

#include <condition_variable>
#include <mutex>

namespace tusk::dfs::datanode {

class WriteHold {
 public:
  class Scope {
   public:
    explicit Scope(WriteHold& hold) : hold_(hold) { hold_.AddHolders(1); }
    ~Scope() { hold_.AddHolders(-1); }
    Scope(const Scope&) = delete;

   private:
    WriteHold& hold_;
  };

  // Waits until there is no Scope. None begins during `show`, which must not block.
  template <class Show>
  void Pass(Show show) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return holders_ == 0; });
    show();
  }

 private:
  void AddHolders(int count) {
    const std::lock_guard lock(mutex_);
    holders_ += count;
    changed_.notify_all();
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  int holders_ = 0;
};

}  // namespace tusk::dfs::datanode
