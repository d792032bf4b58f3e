// Which clients wait for which records of the namespace to change. A watch is a set of hashes of keys, so that a change costs a
// lookup and needs no path. A collision only causes a needless read.
//
// Invariant: a watch is under each of its keys until it is triggered or ended, and then under none.
// Recovery:  nothing is kept. Clients find that their sessions are gone.
// Thread:    namespace loop.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.h"
#include "common/base/result.h"
#include "dfs/namenode/namespace/state_store.h"

namespace tusk::dfs::namenode {

// Appends the keys on which a read of the path depends: the names that lead to it, also through links, and its own records.
void AddWatchedKeys(const View& view, std::string_view path, bool children, bool xattrs, std::vector<size_t>* keys);

class WatchTable {
 public:
  static constexpr size_t kMaxSessions = 20'000, kMaxKeys = 1'000'000;
  static constexpr std::chrono::seconds kSessionTimeout{10};

  // kResourceExhausted.
  Status OpenSession(uint64_t session, std::string user, TimePoint now);
  // kNotFound: it has ended, or is another user's.
  Status Renew(uint64_t session, std::string_view user, TimePoint now);
  void Expire(TimePoint now);

  // These need a session that has just been opened or renewed. Add returns false if the table is full.
  bool Add(uint64_t session, uint64_t watch, std::vector<size_t> keys);
  void End(uint64_t session, uint64_t watch);
  std::vector<uint64_t> TakeTriggered(uint64_t session);
  bool HasTriggered(uint64_t session) const;

  // The calls for one entry of the log. One that changes who may pass a directory also concerns all paths below it. EndEdit
  // returns the sessions that have news.
  void BeginEdit(bool changes_access) { changes_access_ = changes_access; }
  void Changed(const Entry& entry);
  std::vector<uint64_t> EndEdit() { return std::exchange(with_news_, {}); }

  size_t size() const { return size_; }

 private:
  struct Session {
    std::string user{};
    TimePoint heard{};
    std::map<uint64_t, std::vector<size_t>> watches{};
    std::vector<uint64_t> triggered{};
  };
  void Trigger(size_t key);

  std::map<uint64_t, Session> sessions_;
  // The pairs are a session and its watch.
  boost::unordered_flat_map<size_t, std::set<std::pair<uint64_t, uint64_t>>> by_key_;
  // The keys of all watches, and the triggered watches that have not been taken.
  size_t size_ = 0;
  bool changes_access_ = false;
  std::vector<uint64_t> with_news_;
};

}  // namespace tusk::dfs::namenode
