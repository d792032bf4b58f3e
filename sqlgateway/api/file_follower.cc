// The files of an external table for a stream. A file is known by its inode, and a position in it is a number of rows.
#include <charconv>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/api/external_table.h"
#include "sqlgateway/api/file_rows.h"
#include "sqlgateway/api/table_follower.h"
#include "sqlgateway/engine/text_table.h"

namespace tusk::sql {
namespace {

constexpr std::chrono::milliseconds kListFilesEvery{500};
// A stream reads all of its splits in turn, and each file that is being read takes an engine with its buffers.
constexpr size_t kMaxOpenFiles = 4;

struct FileEngines {
  std::shared_ptr<dfs::FileSystem> files;
  std::vector<std::unique_ptr<FileRows>> idle{};
  size_t busy = 0;
  // Counts the calls in which any file was read.
  uint64_t reads = 0;
};

// Bad data stops the stream, whereas any other failure is tried again.
Status FileErrorForStream(const Status& status) {
  if (status.code() == Code::kInvalidArgument) return status;
  const std::string message = ToPlainStatus(status).message();
  return FromStatus(status).code.starts_with("22") ? InvalidArgument(message) : IoError(message);
}

class ExternalFileReader final : public FileReader {
 public:
  ExternalFileReader(std::shared_ptr<FileEngines> engines, engine::TableData file, std::string sql, uint64_t row)
      : engines_(std::move(engines)), file_(std::move(file)), sql_(std::move(sql)), row_(row) {}
  ExternalFileReader(const ExternalFileReader&) = delete;
  ~ExternalFileReader() override { Close(); }

  Result<End> Read(uint64_t rows, const TableFollower::Take& take) override {
    if (rows == 0) return End::kMore;
    // It waits for an engine only while other files make progress.
    if (rows_ == nullptr && engines_->busy >= kMaxOpenFiles && std::exchange(waited_at_, engines_->reads) != engines_->reads)
      return End::kLater;
    ++engines_->reads;
    const Result<End> end = Give(rows, take);
    if (!end.ok() || *end == End::kEnded) Close();
    return end.ok() ? end : FileErrorForStream(end.status());
  }
  std::string position() const override { return std::to_string(row_); }

 private:
  Result<End> Give(uint64_t rows, const TableFollower::Take& take) {
    if (rows_ == nullptr) TUSK_TRY(Open());
    for (; rows > 0; --rows, ++row_) {
      TUSK_ASSIGN(const bool has_row, rows_->Next());
      if (!has_row) return End::kEnded;
      size_t column = 0;
      const row_internal::Taken taken = take(rows_->Row(), &column);
      if (taken == row_internal::Taken::kValue) continue;
      const std::string what = "column \"" + rows_->ColumnName(column) + "\" of " + path();
      if (taken == row_internal::Taken::kDamaged) return Corruption(what + " is not what its type says");
      return InvalidArgument(what +
                             " has a NULL, but the stream's field cannot hold it; make it a std::optional and submit it again");
    }
    return End::kMore;
  }

  Status Open() {
    if (engines_->idle.empty()) {
      TUSK_ASSIGN(rows_, FileRows::Make(engines_->files));
    } else {
      rows_ = std::move(engines_->idle.back());
      engines_->idle.pop_back();
    }
    ++engines_->busy;
    TUSK_TRY(rows_->Begin(file_, sql_));
    for (uint64_t row = 0; row < row_; ++row) {
      TUSK_ASSIGN(const bool has_row, rows_->Next());
      if (!has_row) return InvalidArgument(path() + " has fewer rows than the stream has read of it");
    }
    return OkStatus();
  }

  void Close() {
    if (rows_ == nullptr) return;
    --engines_->busy;
    engines_->idle.push_back(std::move(rows_));
  }

  const std::string& path() const { return file_.snapshot->files[0].path; }

  const std::shared_ptr<FileEngines> engines_;
  const engine::TableData file_;
  const std::string sql_;
  uint64_t row_, waited_at_ = UINT64_MAX;
  std::unique_ptr<FileRows> rows_;
};

class ExternalFileFollower final : public FileFollower {
 public:
  ExternalFileFollower(FollowedTable table, const Clock& clock)
      : table_(std::move(table)), clock_(clock), engines_(std::make_shared<FileEngines>(FileEngines{table_.files})) {}

  Result<std::vector<std::string>> Files() override {
    if (clock_.Now() >= list_at_) TUSK_TRY(List());
    std::vector<std::string> ids;
    for (const auto& [id, file] : listed_) ids.push_back(id);
    return ids;
  }

  std::string PathOf(const std::string& id) const override { return listed_.contains(id) ? listed_.at(id).path : table_.name; }

  Result<std::unique_ptr<FileReader>> Open(const std::string& id, const std::string& position) override {
    TUSK_TRY(Files().status());
    if (!listed_.contains(id)) return NotFound("a file of " + table_.name + " was deleted before the stream had read all of it");
    tables::DataFile file = listed_.at(id);
    // With an end, the scan refuses another file that has taken this path.
    engine::SetRange({.inode = engine::RangeOf(file).inode, .end = file.size}, &file);
    uint64_t row = 0;
    std::from_chars(position.data(), position.data() + position.size(), row);
    return std::unique_ptr<FileReader>(
        std::make_unique<ExternalFileReader>(engines_, rows_.Only({std::move(file)}), rows_.sql, row));
  }

 private:
  Status List() {
    if (warehouse_ == nullptr) {
      TUSK_ASSIGN(warehouse_, warehouse::Warehouse::Open(table_.files, table_.warehouse, ""));
    }
    auto found = PlanExternalRows(*warehouse_, table_.name, table_.fields, /*is_followed=*/true);
    if (!found.ok())
      return found.status().code() == Code::kFailedPrecondition ? InvalidArgument(found.status().message()) : found.status();
    if (!*found) return InvalidArgument("there is no external table " + table_.name + "; RowsOf reads other tables");
    rows_ = std::move(**found);
    listed_.clear();
    for (const tables::DataFile& file : rows_.files.snapshot->files) listed_[std::to_string(engine::RangeOf(file).inode)] = file;
    list_at_ = clock_.Now() + kListFilesEvery;
    return OkStatus();
  }

  const FollowedTable table_;
  const Clock& clock_;
  const std::shared_ptr<FileEngines> engines_;
  std::unique_ptr<warehouse::Warehouse> warehouse_;
  ExternalRows rows_;
  std::map<std::string, tables::DataFile> listed_;
  TimePoint list_at_{};
};

}  // namespace

std::unique_ptr<FileFollower> FileFollower::Make(FollowedTable table, const Clock& clock) {
  return std::make_unique<ExternalFileFollower>(std::move(table), clock);
}

}  // namespace tusk::sql
