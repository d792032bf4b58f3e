// What a Get or a Scan asks of each row.
//
// Thread: one at a time.
#pragma once

#include "tablets/hbase/matcher.h"
#include "tablets/hbase/rpc/filters.h"

namespace tusk::tablets::hbase {

// Refuses the attributes with which HBase's client asks for something that sorted tables lack. HBase has no use for others either.
Status CheckAttributes(const Repeated<pb::Pair>& attributes);

class Query {
 public:
  static Result<Query> Of(const Table& table, const pb::Get& get);
  static Result<Query> Of(const Table& table, const pb::Scan& scan);

  // Fills in which cells of a row the tablet reads, and how.
  void Ask(wire::ReadRequest* read) const;
  // Returns the parts of `bounds` that need to be read, in ascending order.
  std::vector<KeyRange> RowsWithin(const KeyRange& bounds) const;
  Matcher& matcher() { return matcher_; }
  const Matcher& matcher() const { return matcher_; }
  // Makes the matcher forget all rows that it has seen.
  Status Restart();

 private:
  Query(Selection selection, DecodedFilter filter)
      : matcher_(std::move(selection), std::move(filter.filter)), rows_(std::move(filter.rows)) {}
  template <class Read>
  static Result<Query> Make(const Table& table, const Read& read, bool reversed);

  Matcher matcher_;
  std::vector<KeyRange> rows_;
  std::optional<pb::Pair> encoded_filter_;
  bool reversed_ = false, bypasses_cache_ = false;
};

// The rows between a scan's start and stop.
KeyRange BoundsOf(const pb::Scan& scan);
bool IncludesStopRow(const pb::Scan& scan);

}  // namespace tusk::tablets::hbase
