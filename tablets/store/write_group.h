// Writes to one tablet that share an entry of the log. Each sees the effects of those before it, and all fail if the entry does.
//
// Thread: one. It keeps their rows locked for as long as it exists.
#pragma once

#include <optional>
#include <string>
#include <unordered_set>
#include <vector>

#include "tablets/store/effects.h"
#include "tablets/store/tablet.h"

namespace tusk::tablets {

struct RowWrite {
  const wire::ChangeRequest& request;
  const RowTest& test;
  Repeated<wire::ChangeResult>* results;
};

class WriteGroup {
 public:
  WriteGroup(Tablet& tablet, const Table& table) : tablet_(tablet), table_(table) {}

  // Makes a group of this one write, and waits for its rows and for the log.
  Status CommitAlone(const RowWrite& write);

  // The other steps, in their order. All writes are locked before the first is added.
  bool TryLock(const wire::ChangeRequest& request);
  // After an error, the group is as it was.
  Status Add(const RowWrite& write);
  // Appends the group's entry, if it needs one.
  Status Seal(std::vector<WriteAheadLog::Entry>* entries);
  // Takes the result of appending to the log, and returns that of all writes that were added.
  Status Apply(const Status& logged);

 private:
  Tablet& tablet_;
  const Table& table_;
  std::optional<RowLocks::Guard> rows_;
  std::unordered_set<std::string_view> rows_with_new_versions_;
  std::optional<wire::ChangeStream> stream_;
  std::optional<Effects> effects_;
  std::optional<ChangeLog::Pending> pending_records_;
  bool has_entry_ = false;
};

}  // namespace tusk::tablets
