// hbase:meta, computed from one view of the catalog. It has a row with the state of each table, and one for each region.
//
// The bounds of regions are row keys. So a caller who may not read a table sees one region, at which every call is refused,
// and that only in a scan that names the table.
// Thread: one at a time.
#pragma once

#include <deque>
#include <memory>

#include "tablets/hbase/rpc/regions.h"
#include "tablets/model/permissions.h"

namespace tusk::tablets::hbase {

const std::shared_ptr<const Table>& MetaSchema();

class MetaScan {
 public:
  // Errors: kResourceExhausted, which all clients retry, if the view shows a split in part.
  static Result<MetaScan> Begin(std::shared_ptr<const CatalogView> view, const Caller& caller, const std::string& own_server,
                                const pb::Scan& scan);

  bool done() const { return left_.empty(); }
  // Returns the next row, as a page of tablets/model/row_page.h.
  std::string Next();

 private:
  struct Row {
    std::shared_ptr<const Table> table;
    // Null for the table's state.
    std::shared_ptr<const TabletEntry> tablet;
  };

  static bool IsWithin(const Row& row, const pb::Scan& scan);

  std::shared_ptr<const CatalogView> view_;
  std::deque<Row> left_;
  // The ID that regions show in the place of their own, together with their ordered names; or 0.
  uint64_t shown_id_ = 0;
  // The server that regions show if they have none, or empty.
  std::string fallback_server_;
};

}  // namespace tusk::tablets::hbase
