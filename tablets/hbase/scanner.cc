#include "tablets/hbase/scanner.h"

#include <glog/logging.h>

#include <algorithm>
#include <boost/container_hash/hash.hpp>

#include "common/base/try.h"

namespace tusk::tablets::hbase {
namespace {

Status UnknownScanner(int32_t id) {
  return InvalidArgument("scanner ID is invalid: this connection has no scanner " + std::to_string(id) +
                         "; it was closed, or belongs to another connection, or made room for newer ones; open a new one");
}

Status RowHasChanged(std::string_view row) {
  return FailedPrecondition("row " + QuoteKey(row) +
                            " has changed since its first batches were read, and its tablet has not kept " +
                            "it, because it has moved or the scanner has paused for over a minute; scan again from this row");
}

}  // namespace

Scanner::Scanner(NextPage next_page, Options options)
    : next_page_(std::move(next_page)),
      matcher_(std::move(options.selection), std::move(options.filter)),
      max_cells_(options.max_cells),
      is_sorted_(options.is_sorted),
      reserve_reply_(std::move(options.reserve_reply)) {
  matcher_.SendTo(this);
}

Result<ThriftValue> Scanner::Next(int64_t count) {
  if (count < 0) return InvalidArgument("nbRows is negative; ask for at least one row");
  TUSK_TRY(failure_.WithContext("this scanner has failed; open a new one after the last row that you got"));
  ThriftValue results = ThriftValue::List(ThriftType::kStruct);
  failure_ = AddResults(static_cast<size_t>(count), &results);
  if (failure_.ok()) return results;
  results_.clear();
  std::exchange(open_result_, {});
  held_bytes_ = 0;
  return failure_;
}

Status Scanner::AddResults(size_t count, ThriftValue* results) {
  rows_read_ = 0;
  ReplySize size(reserve_reply_);
  while (results->parts.size() < count) {
    if (results_.empty()) {
      if (has_ended_) break;
      // Pages grow while the rows that they bring are filtered out.
      const size_t returned = results->parts.size();
      TUSK_TRY(ReadPage(count - returned + rows_read_ - std::min(rows_read_, returned)));
      continue;
    }
    const RowView& row = *results_.front().View();
    TUSK_TRY(size.Add(row));
    results->parts.push_back(ToRowResult(row.key, row.cells, is_sorted_));
    held_bytes_ -= results_.front().counted_bytes();
    results_.pop_front();
  }
  return OkStatus();
}

Status Scanner::ReadPage(size_t max_rows) {
  part_cells_ = NextPartCells();
  TUSK_ASSIGN(const std::optional<wire::RowPage> page, next_page_({static_cast<int64_t>(max_rows), part_cells_, skip_.step()}));
  if (page) TUSK_TRY(TakePage(*page));
  has_ended_ = !page || (open_row_.empty() && matcher_.IsDone());
  return OkStatus();
}

// Parts are small where the filter seeks, and grow while it looks at all their cells.
uint64_t Scanner::NextPartCells() const {
  constexpr uint64_t kFewCells = 256, kManyCells = 65536;
  if (matcher_.filter() == nullptr) return kManyCells;
  if (!matcher_.filter()->CanRepeatRow()) return 0;
  if (open_row_.empty()) return std::max(part_cells_, kFewCells);
  return skip_.step().skip > Skip::kColumn ? kFewCells : std::min(2 * part_cells_, kManyCells);
}

Status Scanner::TakePage(const wire::RowPage& page) {
  if (!open_row_.empty() && !page.is_resumed()) {
    matcher_.RepeatRow();
    skip_.Clear();
    open_result_.Clear();
    if (!repeated_ && returned_.cells > 0) repeated_ = returned_;
    returned_ = {};
  }
  const auto visit = [&](const RowView& row) {
    if (row.key != open_row_) TUSK_TRY(EndOpenRow());
    open_row_ = row.key;
    return VisitCells(row, matcher_, &skip_);
  };
  TUSK_TRY(ForEachRow(page.rows(), visit));
  return page.has_paused() ? OkStatus() : EndOpenRow();
}

Status Scanner::EndOpenRow() {
  if (open_row_.empty()) return OkStatus();
  ++rows_read_;
  TUSK_TRY(matcher_.EndRow(open_row_));
  if (repeated_) return RowHasChanged(open_row_);
  open_row_.clear();
  skip_.Clear();
  returned_ = {};
  return OkStatus();
}

// The pause at the end of a result lets the row go on beyond the size of one.
Result<CellStep> Scanner::Visit(std::string_view row, const Cell& cell) {
  TUSK_TRY(open_result_.Add(row, cell));
  if (open_result_.size() < max_cells_) return CellStep();
  for (const Cell& own : open_result_.View()->cells) {
    boost::hash_combine(returned_.hash, own.timestamp);
    for (const std::string_view bytes : {own.family, own.qualifier, own.value})
      boost::hash_combine(returned_.hash, std::hash<std::string_view>()(bytes));
  }
  returned_.cells += open_result_.size();
  TUSK_TRY(FinishResult());
  return CellStep{.pauses = true};
}

Result<bool> Scanner::EndRow(std::string_view) {
  if (open_result_.size() > 0) TUSK_TRY(FinishResult());
  return true;
}

Status Scanner::FinishResult() {
  if (!repeated_) {
    held_bytes_ += open_result_.counted_bytes();
    results_.push_back(std::exchange(open_result_, {}));
    return OkStatus();
  }
  open_result_.Clear();
  if (returned_.cells < repeated_->cells) return OkStatus();
  return std::exchange(repeated_, std::nullopt) == returned_ ? OkStatus() : RowHasChanged(open_row_);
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

Status OpenScanners::Close(int32_t id) {
  if (scanners_.erase(id) == 0) return UnknownScanner(id);
  EnforceLimits();
  return OkStatus();
}

void OpenScanners::EnforceLimits() {
  size_t bytes = 0;
  for (const auto& [id, entry] : scanners_) bytes += entry.scanner->held_bytes();
  while (scanners_.size() > kMaxScanners || (bytes > kMaxHeldBytes && scanners_.size() > 1) || !reserve_(bytes)) {
    CHECK(!scanners_.empty());
    const auto oldest = std::ranges::min_element(scanners_, {}, [](const auto& entry) { return entry.second.last_use; });
    bytes -= oldest->second.scanner->held_bytes();
    scanners_.erase(oldest);
  }
}

}  // namespace tusk::tablets::hbase
