// What a Get or a Scan returns of each row. The tablet applies one part, as a filter of Bigtable, and Apply does the rest.
//
// Thread: one at a time. A query with a filter keeps state from row to row.
#pragma once

#include <map>

#include "tablets/hbase/rpc/filters.h"
#include "tablets/hbase/selection.h"

namespace tusk::tablets::hbase {

// Refuses the attributes with which HBase's client asks for something that sorted tables lack. HBase has no use for others either.
Status CheckAttributes(const Repeated<pb::Pair>& attributes);

class Query {
 public:
  static Result<Query> Of(const Table& table, const pb::Get& get);
  static Result<Query> Of(const Table& table, const pb::Scan& scan);

  bt::RowFilter TabletFilter() const { return selection_.ToFilter(); }
  // Returns the parts of `bounds` that need to be read, in ascending order.
  std::vector<KeyRange> RowsWithin(const KeyRange& bounds) const;
  // The cells are valid until the next call.
  Status Apply(RowView* row);
  bool has_filter() const { return decoded_.filter != nullptr; }
  bool bypasses_cache() const { return bypasses_cache_; }
  bool IsDone() const { return has_filter() && decoded_.filter->IsDone(); }

 private:
  template <class Read>
  static Result<Query> Make(const Table& table, const Read& read, bool reversed);
  void KeepPageOfEachFamily(RowView* row) const;

  Selection selection_;
  pb::TimeRange times_;
  std::map<std::string, pb::TimeRange, std::less<>> times_of_families_;
  DecodedFilter decoded_;
  size_t versions_ = 1;
  int64_t family_offset_ = 0, family_limit_ = -1;
  bool bypasses_cache_ = false;
  MadeValues made_;
};

// The rows between a scan's start and stop.
KeyRange BoundsOf(const pb::Scan& scan);
bool IncludesStopRow(const pb::Scan& scan);

}  // namespace tusk::tablets::hbase
