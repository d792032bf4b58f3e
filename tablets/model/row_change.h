// The checks of a row's change that need no stored cell. A change that passes them has no mutation that could fail halfway.
//
// Thread: pure functions.
#pragma once

#include <cstdint>

#include "common/base/result.h"
#include "tablets/model/cell_visitor.h"
#include "tablets/model/row_filter.h"
#include "tablets/model/row_page.h"
#include "tablets/model/table.h"

namespace tusk::tablets {

// Shows a stored row to a visitor that does not pause.
using RowSource = std::function<Status(CellVisitor&)>;
// It decides a conditional change, whose predicate then only plans the read. It may be called several times.
using RowTest = std::function<Result<bool>(const RowSource&)>;

Status CheckRowKey(std::string_view key);
// Whether a SetCell can write this cell.
Status CheckCell(const Cell& cell, const Table& table);
Status CheckRowChange(const wire::RowChange& change, const Table& table);
Result<RowFilter> CompilePredicate(const wire::RowChange& change, const Table& table, uint64_t seed);

// Returns the timestamp with which a SetCell, AddToCell or MergeToCell is stored.
int64_t TimestampOf(const bt::Mutation& mutation, const Table& table, int64_t now_us);

// Returns the AddToCell or MergeToCell of a mutation. For sums, minimums and maximums they do the same.
const bt::Mutation::AddToCell& AggregateUpdateOf(const bt::Mutation& mutation);
// Returns the number that it brings, which the client gives as an integer or as 8 bytes.
Result<int64_t> AggregateInput(const bt::Mutation::AddToCell& update);
// A sum wraps around, as an increment does.
int64_t Combine(Aggregate aggregate, int64_t stored, int64_t input);

}  // namespace tusk::tablets
