// HBase's Put, Delete, Increment and Append, and the condition of a CheckAndMutate, as a change of a row.
//
// Thread: pure functions.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <span>

#include "tablets/hbase/rpc/cell_block.h"
#include "tablets/model/row_change.h"

namespace tusk::tablets::hbase {

// All mutations of a change must have the same row.
Status AddMutation(const Table& table, const pb::Mutation& mutation, std::span<const KeyValue> cells, uint64_t nonce_group,
                   wire::RowChange* change);
// Is called after all of a RowMutations have been added.
Status ArrangeAtomicChange(wire::RowChange* change);
// Refuses the atomic changes of which HBase loses a part: those that increment or append to a column twice, and those in which two Deletes
// name the newest version of a column. It points into the cells.
class RepeatedColumns {
 public:
  Status Check(const pb::Mutation& mutation, std::span<const KeyValue> cells);

 private:
  // By row, family and qualifier.
  std::map<std::array<std::string_view, 3>, const pb::Mutation*> changed_by_;
};
// Makes the change conditional, and returns the test that decides it. The condition must outlive the test.
Result<RowTest> AddCondition(const std::shared_ptr<const Table>& table, const pb::Condition& condition, wire::RowChange* change);

// Whether the client wants the new values of an Increment or Append.
bool WantsResults(const pb::Mutation& mutation);
// The view points into `row`.
RowView ViewOfRow(const bt::Row& row);

}  // namespace tusk::tablets::hbase
