// The last changes of the tree, for clients that follow it from an entry on without a gap: also over a broken connection, and at
// another member.
//
// Bounded: the oldest make room. Has() says truthfully how far back it reaches.
// Thread: the tree's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "coordination/tree/acl.h"
#include "coordination/tree/types.h"

namespace tusk::coordination {

struct FeedPath {
  std::string path;
  bool below = false;  // and all nodes below it
};

class ChangeFeed {
 public:
  struct Change {
    int64_t zxid = 0;
    ChangeKind kind = ChangeKind::kCreated;
    std::string path;
    Acl acl = {};  // of who may read of it; empty: everybody
  };
  void Begin(int64_t zxid);  // forgets all; what comes behind this entry will be there
  void Add(int64_t zxid, ChangeKind kind, std::string_view path, const Acl& acl);

  bool Has(int64_t since) const { return since >= since_; }  // all changes behind this entry
  // What a client may know of these places, in order. At most about `limit`, but entries are not torn: `up_to` is the last one
  // that was looked at whole.
  std::vector<const Change*> Find(int64_t since, const std::vector<FeedPath>& places, std::span<const Identity> caller,
                                  size_t limit, int64_t* up_to) const;

 private:
  std::deque<Change> changes_;
  size_t text_bytes_ = 0;
  int64_t since_ = 0;
};

}  // namespace tusk::coordination
