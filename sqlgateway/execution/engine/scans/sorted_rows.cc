#include "sqlgateway/execution/engine/scans/sorted_rows.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <duckdb/common/vector/flat_vector.hpp>
#include <duckdb/main/appender.hpp>
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/scans/row_pages.h"

namespace tusk::sql::engine {
namespace {

constexpr duckdb::idx_t kRowsPerPage = 64;

bool IsHiddenRow(const tables::RowRanges& hidden, uint64_t row) {
  const auto range = std::ranges::upper_bound(hidden, row, {}, &tables::RowRange::end);
  return range != hidden.end() && range->begin <= row;
}

// A Bloom filter with two bytes for each row, and four bits of one word for each hash.
class RowHashFilter {
 public:
  explicit RowHashFilter(size_t rows) : words_(rows / 4 + 1) {}
  void Add(uint64_t hash) { words_[WordOf(hash)] |= BitsOf(hash); }
  bool MayHave(uint64_t hash) const { return (words_[WordOf(hash)] & BitsOf(hash)) == BitsOf(hash); }

 private:
  size_t WordOf(uint64_t hash) const { return (hash >> 24) % words_.size(); }
  static uint64_t BitsOf(uint64_t hash) {
    uint64_t bits = 0;
    for (int shift = 0; shift < 24; shift += 6) bits |= uint64_t{1} << (hash >> shift & 63);
    return bits;
  }

  std::vector<uint64_t> words_;
};

class SortedRows final : public RowIndex {
 public:
  SortedRows(duckdb::Connection& connection, std::unique_ptr<duckdb::ColumnDataCollection> rows)
      : connection_(connection), rows_(std::move(rows)), filter_(rows_ ? rows_->Count() : 0) {
    if (!rows_) return;
    Cursor cursor(*rows_);
    for (size_t i = 0; i < rows_->ChunkCount(); ++i) {
      const std::span<const uint64_t> hashes = cursor.MoveTo(i);
      last_hashes_.push_back(hashes.back());
      for (const uint64_t hash : hashes) filter_.Add(hash);
    }
  }

  Status CopyMatches(std::span<const uint64_t> hashes, const tables::RowRanges& hidden, const std::string& table) override {
    // A key is in one of a table's many files, and the others must not be read back from the disk for it.
    std::vector<uint64_t> likely(hashes.begin(), hashes.end());
    std::erase_if(likely, [this](uint64_t hash) { return !filter_.MayHave(hash); });
    if (likely.empty()) return OkStatus();
    for (const uint64_t hash : likely) {
      if (!pages_ || hash > last_hashes_.back()) break;
      pages_->Prefetch(static_cast<size_t>(std::ranges::lower_bound(last_hashes_, hash) - last_hashes_.begin()));
    }
    const auto copy = [&] {
      duckdb::Appender appender(connection_, duckdb::Identifier("temp"), duckdb::Identifier("main"), duckdb::Identifier(table));
      AppendMatches(likely, hidden, appender);
      appender.Close();
      return true;
    };
    return Try<bool>(copy).status();
  }

  bool MayHaveAny(std::span<const uint64_t> hashes) const override {
    return std::ranges::any_of(hashes, [this](uint64_t hash) { return filter_.MayHave(hash); });
  }

  // After a failure the rows stay where they are.
  void MoveToFile() override {
    if (rows_ && !pages_ && Try<bool>([this] { return WritePages(); }).ok()) rows_->Reset();
  }

 private:
  // Reads chunks in any order, without copying them.
  struct Cursor {
    explicit Cursor(const duckdb::ColumnDataCollection& source, const RowPages* moved = nullptr) : rows(source), pages(moved) {
      rows.InitializeScan(scan);
      rows.InitializeScanChunk(chunk);
    }

    // Returns the hashes of the chunk. A collection that was only appended to has one segment.
    std::span<const uint64_t> MoveTo(size_t number) {
      if (pages != nullptr) {
        pages->Read(number, chunk);
      } else {
        chunk.Reset();
        rows.ScanAtIndex(scan, position, chunk, number, 0, 0);
      }
      return {duckdb::FlatVector::GetData<uint64_t>(chunk.data[0]), chunk.size()};
    }

    const duckdb::ColumnDataCollection& rows;
    const RowPages* pages;
    duckdb::ColumnDataParallelScanState scan;
    duckdb::ColumnDataLocalScanState position;
    duckdb::DataChunk chunk;
  };

  bool WritePages() {
    auto pages = std::make_unique<RowPages>();
    std::vector<uint64_t> last_hashes;
    Cursor cursor(*rows_);
    duckdb::DataChunk page;
    rows_->InitializeScanChunk(page);
    for (size_t i = 0; i < rows_->ChunkCount(); ++i) {
      const std::span<const uint64_t> hashes = cursor.MoveTo(i);
      for (duckdb::idx_t first = 0; first < hashes.size(); first += kRowsPerPage) {
        const duckdb::idx_t count = std::min<duckdb::idx_t>(kRowsPerPage, hashes.size() - first);
        page.Reset();
        page.Append(cursor.chunk, duckdb::SelectionVector(first, count), count);
        pages->Append(page);
        last_hashes.push_back(hashes[first + count - 1]);
      }
    }
    pages->Finish();
    pages_ = std::move(pages);
    last_hashes_ = std::move(last_hashes);
    return true;
  }

  void AppendMatches(std::span<const uint64_t> hashes, const tables::RowRanges& hidden, duckdb::Appender& appender) const {
    Cursor cursor(*rows_, pages_.get());
    duckdb::DataChunk found;
    rows_->InitializeScanChunk(found);
    duckdb::SelectionVector selection(STANDARD_VECTOR_SIZE);
    for (auto last = last_hashes_.begin(); !hashes.empty(); ++last) {
      last = std::lower_bound(last, last_hashes_.end(), hashes.front());
      if (last == last_hashes_.end()) break;
      const std::span<const uint64_t> stored = cursor.MoveTo(static_cast<size_t>(last - last_hashes_.begin()));
      const int64_t* const numbers = duckdb::FlatVector::GetData<int64_t>(cursor.chunk.data[1]);
      duckdb::idx_t count = 0;
      for (; !hashes.empty() && hashes.front() <= *last; hashes = hashes.subspan(1)) {
        auto row = static_cast<size_t>(std::ranges::lower_bound(stored, hashes.front()) - stored.begin());
        for (; row < stored.size() && stored[row] == hashes.front(); ++row) {
          if (!IsHiddenRow(hidden, static_cast<uint64_t>(numbers[row]))) selection.set_index(count++, row);
        }
        // The rows with this hash may continue in the next chunk.
        if (hashes.front() == *last) break;
      }
      if (found.size() + count > STANDARD_VECTOR_SIZE) {
        appender.AppendDataChunk(found);
        found.Reset();
      }
      if (count > 0) found.Append(cursor.chunk, selection, count);
    }
    if (found.size() > 0) appender.AppendDataChunk(found);
  }

  duckdb::Connection& connection_;
  // It is null if there are no rows.
  const std::unique_ptr<duckdb::ColumnDataCollection> rows_;
  // If these exist, they have the rows, and each counts as a chunk.
  std::unique_ptr<RowPages> pages_;
  RowHashFilter filter_;
  std::vector<uint64_t> last_hashes_;
};

}  // namespace

std::unique_ptr<RowIndex> IndexSortedRows(duckdb::Connection& connection, EngineRows& rows) {
  return std::make_unique<SortedRows>(connection, rows.TakeAll());
}

}  // namespace tusk::sql::engine
