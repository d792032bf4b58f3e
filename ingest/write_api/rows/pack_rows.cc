#include "ingest/write_api/rows/pack_rows.h"

#include <set>
#include <vector>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "ingest/write_api/rows/fit_value.h"
#include "ingest/write_api/rows/json_rows.h"

namespace tusk::sql::ingest {
namespace {

constexpr size_t kMaxRows = 1'000'000, kMaxElements = 1'000'000;  // of a request; of a row, which the engine must hold whole

class PackingSink final : public RowSink {
 public:
  PackingSink(rowlog::Packer& out, int64_t now_ms) : out_(out), now_us_(1000 * now_ms), today_(text::DayOf(now_us_)) {}

  void Null(const Column& column) override {
    if (column.is_change_type) return;
    if (column.required && !problem_ && (column.is_upsert_key || !missing_))
      (column.is_upsert_key ? problem_ : missing_) =
          "The field " + column.path + " is REQUIRED, and the row has no value for it.";
    out_.Absent(rowlog::Presence::kNull);
  }
  void Default(const Column& column) override {
    if (!column.default_problem.empty()) return Fail(column.default_problem);
    if (column.defaults_to_now) return out_.Integer(column.kind == Column::Kind::kDate ? today_ : now_us_);
    column.default_sql.empty() ? Null(column) : out_.Absent(rowlog::Presence::kDefault);
  }
  void Value(const Column& column, const Scalar& value) override {
    if (too_large()) Fail("");
    if (problem_) return;
    if (column.is_change_type) return SetChange(value);
    const size_t begin = out_.size();
    if (auto misfit = FitValue(column, value, today_, out_)) return Fail(std::move(*misfit));
    if (column.is_key && !keys_.back().emplace(out_.view().substr(begin)).second)
      Fail("The map " + column.path + " has the same key twice.");
  }
  void BeginList(const Column& column, size_t count) override {
    if (column.is_map) keys_.emplace_back();
    if ((elements_ += count) > kMaxElements)
      Fail("The row has more than " + std::to_string(kMaxElements) + " elements in " + column.path + " and its other arrays.");
    out_.Count(count);
  }
  void BeginStruct(const Column& column) override {
    if (!column.is_entry) out_.Present();
  }
  void End(const Column& column) override {
    if (column.is_map) keys_.pop_back();
    // Empty structs in a list are few bytes each, and may have many fields.
    if (out_.size() > kMaxPackedBytes) {
      out_.DropEntry();
      too_large_ = true;
      Fail("");
    }
  }
  void Fail(std::string problem) override {
    if (!problem_) problem_ = std::move(problem);
  }

  // Of the row that was told last.
  std::optional<std::string> TakeProblem() {
    if (missing_ && change_ != rowlog::RowChange::kDelete) problem_ = std::move(missing_);
    missing_.reset();
    keys_.clear();
    elements_ = 0;
    return std::exchange(problem_, std::nullopt);
  }
  rowlog::RowChange TakeChange() { return std::exchange(change_, rowlog::RowChange::kInsert); }
  bool too_large() const { return too_large_ || out_.size() > kMaxPackedBytes; }

 private:
  void SetChange(const Scalar& value) {
    if (text::EqualsIgnoreCase(value.text, "UPSERT")) {
      change_ = rowlog::RowChange::kUpsert;
    } else if (text::EqualsIgnoreCase(value.text, "DELETE")) {
      change_ = rowlog::RowChange::kDelete;
    } else if (!text::EqualsIgnoreCase(value.text, "INSERT")) {
      Fail("The field _CHANGE_TYPE takes UPSERT, DELETE or INSERT.");
    }
  }

  rowlog::Packer& out_;
  const int64_t now_us_, today_;
  std::optional<std::string> problem_;
  // The first required value that the row lacks. The last field tells whether the row is a delete, which needs only its key.
  std::optional<std::string> missing_;
  rowlog::RowChange change_ = rowlog::RowChange::kInsert;
  std::vector<std::set<std::string, std::less<>>> keys_;  // of the maps at hand
  size_t elements_ = 0;                                   // of the row
  bool too_large_ = false;
};

// `refused`: rows that are known not to fit.
Result<PackedBatch> PackAll(RowSource& rows, const PackOptions& options, const RowErrors& refused) {
  PackedBatch batch{.entries = "", .count = static_cast<int64_t>(rows.size())};
  rowlog::Packer out(options.expected_bytes);
  PackingSink sink(out, options.now_ms);
  for (size_t row = 0; row < rows.size() && batch.errors.size() < kMaxRowErrors; ++row) {
    out.BeginEntry();
    const auto known = refused.find(row);
    known == refused.end() ? rows.Read(row, sink) : sink.Fail(known->second);
    if (sink.too_large())
      return InvalidArgument("The rows of this request take more than " + FormatBytes(kMaxPackedBytes) +
                             " in the table's log; send fewer at a time.");
    std::optional<std::string> problem = sink.TakeProblem();
    if (problem) {
      out.DropEntry();
      out.BeginEntry();
      if (options.dead_letters) {
        out.Text(*problem);
        out.Text(RowAsJson(rows, row));
        ++batch.dead_letters;
      } else {
        batch.errors.emplace(row, std::move(*problem));
      }
    }
    out.EndEntry(problem.has_value(), sink.TakeChange());
  }
  batch.entries = out.Take();
  return batch;
}

}  // namespace

Result<PackedBatch> PackRows(RowSource& rows, const PackOptions& options) {
  if (rows.size() > kMaxRows)
    return InvalidArgument("The request has more than " + std::to_string(kMaxRows) + " rows; send fewer at a time.");
  TUSK_ASSIGN(PackedBatch batch, PackAll(rows, options, {}));
  if (!options.check) return batch;
  TUSK_ASSIGN(const RowErrors refused, options.check(batch.entries));
  if (refused.empty()) return batch;
  return PackAll(rows, options, refused);
}

}  // namespace tusk::sql::ingest
