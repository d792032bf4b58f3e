// Operations on the rows of a table, for every interface. It finds the tablets, asks their owners, and holds a request while a
// tablet is split, moved or taken over.
//
// Invariants: a change is sent again only if it certainly was not executed.
// Errors:     kUnavailable if no server took the request in time, or if it is unknown whether a change happened.
// Thread:     any.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tablets/server/open_tablets.h"
#include "tablets/server/peers.h"

namespace tusk::tablets {

// Says whether the client has stopped waiting.
using IsCancelled = std::function<bool()>;

struct Scan {
  RangeCursor cursor;
  bt::RowFilter filter = {};
  bool reversed = false;
  int64_t rows_left = INT64_MAX;
  // These are as in a ReadRequest. A paused row is the cursor's next.
  Repeated<bt::ColumnRange> columns = {};
  uint64_t part_cells = 0;
  std::optional<wire::PausedRow> paused = {};

  bool done() const { return cursor.done() || rows_left == 0; }
  // Fills in the request for the next page, which this tablet has.
  void Ask(const KeyRange& tablet, wire::ReadRequest* read) const;
  // Moves past the page with which that request was answered.
  void Pass(const wire::ReadRequest& read, const wire::RowPage& page);
};

struct TabletSize {
  KeyRange range;
  uint64_t bytes = 0;
};

class Router {
 public:
  Router(const ServerContext& context, OpenTablets& open, Peers& peers) : context_(context), open_(open), peers_(peers) {}

  Result<std::shared_ptr<const Table>> FindTable(const std::string& name);
  // Does not block. Null: FindTable must ask the catalog.
  std::shared_ptr<const Table> KnownTable(const std::string& name) const;

  // Returns the next rows of a scan that is not done, perhaps none. Only a paused row stays open between two pages.
  Result<wire::RowPage> ReadPage(const Table& table, Scan* scan, const IsCancelled& is_cancelled);
  // Each change is atomic, and has its own result. Changes of one row happen in their order.
  std::vector<wire::ChangeResult> Change(const Table& table, std::vector<wire::RowChange> changes,
                                         const IsCancelled& is_cancelled);
  Result<wire::ChangeResult> Change(const Table& table, wire::RowChange change, const IsCancelled& is_cancelled);
  // This is atomic for each tablet.
  Status Drop(const Table& table, const KeyRange& rows, const IsCancelled& is_cancelled);
  // Compacts the tablets that have these rows, one after the other.
  Status Compact(const Table& table, const KeyRange& rows, bool is_major, const IsCancelled& is_cancelled);
  // Takes a page of rows for an open bulk load. This is atomic for each tablet, and no tablet gets a row if one is invalid.
  Status Load(const Table& table, uint64_t load, std::string_view page, const IsCancelled& is_cancelled);
  Result<std::vector<TabletSize>> Measure(const Table& table, const IsCancelled& is_cancelled);
  // Sends a request to each tablet that has some of the rows, in their order. Both functions get that part of the rows.
  Status ForEachTablet(const Table& table, const KeyRange& rows, const IsCancelled& is_cancelled,
                       const std::function<void(const KeyRange&, wire::TabletRequest*)>& ask,
                       const std::function<void(const KeyRange&, wire::TabletReply*)>& take);

 private:
  using Attempt = std::function<Status(const TabletEntry&)>;

  // Calls `attempt` with the tablet at the start or end of `rows` until it returns something other than kNotLeader.
  Status WithTablet(const Table& table, const KeyRange& rows, bool reversed, const IsCancelled& is_cancelled,
                    const Attempt& attempt);
  Status Send(const TabletEntry& tablet, wire::TabletRequest* request, wire::TabletReply* reply);
  void ChangeInOrder(const Table& table, std::span<const size_t> indexes, std::vector<wire::RowChange>& changes,
                     std::vector<wire::ChangeResult>& results, const IsCancelled& is_cancelled);

  const ServerContext& context_;
  OpenTablets& open_;
  Peers& peers_;
};

// Runs the parts of a write on several threads, so that they share syncs of the log.
void ForEachTabletInParallel(size_t count, const std::function<void(size_t)>& write);

}  // namespace tusk::tablets
