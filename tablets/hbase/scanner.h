// A client's open scans. A scanner holds a position and at most one page of rows, so it outlasts splits, moves and any pause. It
// reads a wide row in parts, between which the tablet seeks. If the tablet has dropped that row, the scanner reads it again, and
// fails only if the results that it has made of it are no longer true.
//
// Invariants: a scanner that has failed fails from then on, because going on would leave out the rows of the failed call.
// Thread:     one at a time.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "tablets/hbase/matcher.h"
#include "tablets/hbase/results.h"

namespace tusk::tablets::hbase {

struct PageWish {
  int64_t max_rows = 0;
  // As in a ReadRequest, and the step from the last cell of a paused row.
  uint64_t part_cells = 0;
  CellStep step;
};

class Scanner final : private CellVisitor {
 public:
  // Returns the next page of the scan, which may have no rows. Nothing: the scan has ended.
  using NextPage = std::function<Result<std::optional<wire::RowPage>>(const PageWish&)>;

  struct Options {
    Selection selection;
    std::unique_ptr<Filter> filter = nullptr;
    // A row with more cells is returned as several results.
    size_t max_cells = SIZE_MAX;
    bool is_sorted = false;
    ReserveReply reserve_reply = [](size_t) { return OkStatus(); };
  };

  Scanner(NextPage next_page, Options options);
  Scanner(const Scanner&) = delete;

  // Returns a list of TRowResult. It has fewer than `count` only at the end of the scan, because clients take that for the end.
  Result<ThriftValue> Next(int64_t count);
  size_t held_bytes() const { return held_bytes_ + open_result_.counted_bytes(); }

 private:
  // The cells of a row that are in finished results.
  struct Returned {
    size_t cells = 0, hash = 0;
    bool operator==(const Returned&) const = default;
  };

  Status AddResults(size_t count, ThriftValue* results);
  Status ReadPage(size_t max_rows);
  uint64_t NextPartCells() const;
  Status TakePage(const wire::RowPage& page);
  Status EndOpenRow();
  Result<CellStep> Visit(std::string_view row, const Cell& cell) override;
  Result<bool> EndRow(std::string_view row) override;
  Status FinishResult();

  const NextPage next_page_;
  Matcher matcher_;
  const size_t max_cells_;
  const bool is_sorted_;
  const ReserveReply reserve_reply_;
  std::deque<RowBuffer> results_;
  size_t held_bytes_ = 0, rows_read_ = 0;
  uint64_t part_cells_ = 0;
  bool has_ended_ = false;
  Status failure_;

  // The row that has not ended, or nothing.
  std::string open_row_;
  PendingSkip skip_;
  RowBuffer open_result_;
  Returned returned_;
  // If the row is being read again: what had been returned before, and must come again.
  std::optional<Returned> repeated_;
};

// The scanners of one connection. Beyond its limits, it closes those that were not used for the longest time.
class OpenScanners {
 public:
  static constexpr size_t kMaxScanners = 1000, kMaxHeldBytes = 512 << 20;

  // With a random first id, an id of an earlier connection is refused and not taken for another scan.
  // `reserve` takes the bytes that all scanners hold, and returns whether the server has room for them.
  OpenScanners(uint64_t first_id, std::function<bool(size_t)> reserve) : reserve_(std::move(reserve)), next_id_(first_id) {}

  int32_t Add(std::unique_ptr<Scanner> scanner);
  Result<ThriftValue> Next(int32_t id, int64_t count);
  Status Close(int32_t id);

 private:
  struct Entry {
    std::unique_ptr<Scanner> scanner;
    uint64_t last_use = 0;
  };

  void EnforceLimits();

  std::function<bool(size_t)> reserve_;
  std::map<int32_t, Entry> scanners_;
  uint64_t next_id_, uses_ = 0;
};

}  // namespace tusk::tablets::hbase
