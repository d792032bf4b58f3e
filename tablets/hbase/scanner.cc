#include "tablets/hbase/scanner.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/hbase/results.h"

namespace tusk::tablets::hbase {
namespace {

Status UnknownScanner(int32_t id) {
  return InvalidArgument("scanner ID is invalid: this connection has no scanner " + std::to_string(id) +
                         "; it was closed, or belongs to another connection, or made room for newer ones; open a new one");
}

}  // namespace

Result<ThriftValue> Scanner::Next(int64_t count) {
  if (count < 0) return InvalidArgument("nbRows is negative; ask for at least one row");
  TUSK_TRY(failure_.WithContext("this scanner has failed; open a new one after the last row that you got"));
  ThriftValue results = ThriftValue::List(ThriftType::kStruct);
  failure_ = AddResults(static_cast<size_t>(count), &results);
  if (rows_.empty() || !failure_.ok()) DropPage();
  TUSK_TRY(failure_);
  return results;
}

Status Scanner::AddResults(size_t count, ThriftValue* results) {
  for (size_t bytes = 0, rows_read = 0; results->parts.size() < count;) {
    if (rows_.empty()) {
      if (has_ended_) break;
      // Pages grow while the rows that they bring are filtered out.
      const size_t returned = results->parts.size();
      TUSK_TRY(ReadPage(count - returned + rows_read - std::min(rows_read, returned), &rows_read));
      continue;
    }
    const RowView& row = rows_.front();
    const auto cells = std::span(row.cells).subspan(next_cell_, std::min(options_.max_cells, row.cells.size() - next_cell_));
    TUSK_TRY(CountReplyBytes(row.key, cells, &bytes));
    results->parts.push_back(ToRowResult(row.key, cells, options_.is_sorted));
    next_cell_ = (next_cell_ + cells.size()) % row.cells.size();
    if (next_cell_ == 0) rows_.pop_front();
  }
  return OkStatus();
}

Status Scanner::ReadPage(size_t max_rows, size_t* rows_read) {
  DropPage();
  TUSK_ASSIGN(std::optional<std::string> page, next_page_(static_cast<int64_t>(max_rows)));
  has_ended_ = !page;
  page_ = std::move(page).value_or("");
  held_bytes_ = page_.size();
  TUSK_TRY(ForEachRow(page_, [&](const RowView& stored) {
    ++*rows_read;
    RowView row = stored;
    options_.selection.RemoveOtherColumns(&row);
    if (options_.filter != nullptr) {
      ApplyFilter(*options_.filter, &row, &made_);
      const auto& failure = options_.filter->failure;
      if (failure != nullptr && !failure->ok()) return *failure;
    }
    if (row.cells.empty()) return OkStatus();
    held_bytes_ += row.cells.capacity() * sizeof(Cell);
    rows_.push_back(std::move(row));
    return OkStatus();
  }));
  has_ended_ = has_ended_ || (options_.filter != nullptr && options_.filter->IsDone());
  return OkStatus();
}

void Scanner::DropPage() {
  rows_.clear();
  made_.clear();
  std::string().swap(page_);
  held_bytes_ = 0;
}

int32_t OpenScanners::Add(std::unique_ptr<Scanner> scanner) {
  int32_t id = 0;
  while (id == 0 || scanners_.contains(id)) id = static_cast<int32_t>(next_id_++ & INT32_MAX);
  scanners_[id] = {std::move(scanner), ++uses_};
  EnforceLimits();
  return id;
}

Result<ThriftValue> OpenScanners::Next(int32_t id, int64_t count) {
  const auto entry = scanners_.find(id);
  if (entry == scanners_.end()) return UnknownScanner(id);
  entry->second.last_use = ++uses_;
  Result<ThriftValue> results = entry->second.scanner->Next(count);
  EnforceLimits();
  return results;
}

Status OpenScanners::Close(int32_t id) { return scanners_.erase(id) == 1 ? OkStatus() : UnknownScanner(id); }

void OpenScanners::EnforceLimits() {
  size_t bytes = 0;
  for (const auto& [id, entry] : scanners_) bytes += entry.scanner->held_bytes();
  while (scanners_.size() > kMaxScanners || (bytes > kMaxHeldBytes && scanners_.size() > 1)) {
    const auto oldest = std::ranges::min_element(scanners_, {}, [](const auto& entry) { return entry.second.last_use; });
    bytes -= oldest->second.scanner->held_bytes();
    scanners_.erase(oldest);
  }
}

}  // namespace tusk::tablets::hbase
