// Turns the cells that match a scan into the results of one reply, and pauses within a large row when the reply is full.
//
// Invariants: a result is marked as partial only if its row has a further cell. That cell is therefore carried to the next reply.
// Thread:     one at a time.
#pragma once

#include <string>
#include <vector>

#include "tablets/hbase/rpc/hbase.pb.h"
#include "tablets/model/cell_visitor.h"

namespace tusk::tablets::hbase {

struct ReplyLimits {
  // The cells of a result, and the results, rows and bytes of a reply.
  size_t batch = SIZE_MAX;
  int64_t results = 1, rows = INT64_MAX;
  size_t bytes = SIZE_MAX;
  // Whether the client joins the parts of a row.
  bool allows_parts = false;
};

// What a scanner keeps of a row from one reply to the next.
struct UnfinishedRow {
  size_t cells = 0, bytes = 0;
  // The cells that are in no result yet.
  size_t unsent_cells = 0;
  std::string unsent;
};

class ScanReply final : public CellVisitor {
 public:
  // Its state between two rows.
  struct Mark {
    size_t bytes = 0;
    int results = 0;
    int64_t seen_rows = 0, returned_rows = 0;
  };

  ScanReply(const ReplyLimits& limits, UnfinishedRow row, pb::ScanResponse* response, std::string* cells);

  Result<CellStep> Visit(std::string_view row, const Cell& cell) override;
  Result<bool> EndRow(std::string_view row) override;
  Mark mark() const { return {result_start_, response_.cells_per_result_size(), seen_rows_, returned_rows_}; }
  void Rewind(const Mark& mark);
  UnfinishedRow Finish();

  bool IsFull() const;
  int64_t seen_rows() const { return seen_rows_; }
  int64_t returned_rows() const { return returned_rows_; }

 private:
  void EndResult(bool is_partial);

  const ReplyLimits limits_;
  UnfinishedRow row_;
  pb::ScanResponse& response_;
  std::string& cells_;
  size_t result_start_ = 0;
  int64_t seen_rows_ = 0, returned_rows_ = 0;
};

}  // namespace tusk::tablets::hbase
