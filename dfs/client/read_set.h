// The paths that a piece of code reads from the DFS while a ChangeWatch records it.
//
// Thread: a set is current in the threads that have a Scope for it. Add and MarkIncomplete are for any of them.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <set>
#include <string>

namespace tusk::dfs {

class WatchSession;

struct WatchedPath {
  std::string path{};
  bool children = false, xattrs = false;
  auto operator<=>(const WatchedPath&) const = default;
};

class ReadSet {
 public:
  // Code that hands reads to another thread passes Current() on to it with this. The set may be null.
  class Scope {
   public:
    explicit Scope(ReadSet* reads);
    ~Scope();
    Scope(const Scope&) = delete;

   private:
    ReadSet* const before_;
  };
  static ReadSet* Current();
  // The code that is being recorded, if any, depends on something of which the NameNode cannot tell.
  static void MarkIncomplete();

  void Add(const std::shared_ptr<WatchSession>& session, WatchedPath path);

  // For when all scopes have ended. A set without any read is not complete either.
  bool is_complete() const { return session_ != nullptr && !is_incomplete_; }
  const std::shared_ptr<WatchSession>& session() const { return session_; }
  const std::set<WatchedPath>& paths() const { return paths_; }

 private:
  std::mutex mutex_;
  std::shared_ptr<WatchSession> session_;
  std::set<WatchedPath> paths_;
  std::atomic<bool> is_incomplete_ = false;
};

}  // namespace tusk::dfs
