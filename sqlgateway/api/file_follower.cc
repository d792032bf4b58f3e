// The files of an external table for a stream. A file is known by its inode, and a position in it is a number of rows,
// with the length up to which the file is being read.
#include <charconv>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/api/external_table.h"
#include "sqlgateway/api/file_rows.h"
#include "sqlgateway/api/table_follower.h"
#include "sqlgateway/execution/engine/formats/text_table.h"

namespace tusk::sql {
namespace {

constexpr std::chrono::milliseconds kListFilesEvery{500};
constexpr const char* kUnfinishedFile = "unfinished";
constexpr std::string_view kBeforeFileLength = " of ", kAfterLastRow = " ended";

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

// The files of the table by their ids, as of a moment ago.
class FollowedFiles {
 public:
  FollowedFiles(FollowedTable table, const Clock& clock) : table_(std::move(table)), clock_(clock) {}

  const FollowedTable& table() const { return table_; }
  const std::string& table_name() const { return table_.name; }
  const ExternalRows& rows() const { return rows_; }
  const std::map<std::string, tables::DataFile>& listed() const { return listed_; }

  Status Refresh() {
    if (clock_.Now() < list_at_) return OkStatus();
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

 private:
  const FollowedTable table_;
  const Clock& clock_;
  std::unique_ptr<warehouse::Warehouse> warehouse_;
  ExternalRows rows_;
  std::map<std::string, tables::DataFile> listed_;
  TimePoint list_at_{};
};

class ExternalFileReader final : public FileReader {
 public:
  ExternalFileReader(std::shared_ptr<FileEngines> engines, std::shared_ptr<FollowedFiles> files, std::string id,
                     const std::string& position)
      : engines_(std::move(engines)), files_(std::move(files)), id_(std::move(id)), is_unfinished_(position == kUnfinishedFile) {
    std::from_chars(position.data(), position.data() + position.size(), row_);
    if (const size_t length = position.find(kBeforeFileLength); length != position.npos)
      std::from_chars(position.data() + length + kBeforeFileLength.size(), position.data() + position.size(), length_);
    has_ended_ = position.ends_with(kAfterLastRow);
  }
  ExternalFileReader(const ExternalFileReader&) = delete;
  ~ExternalFileReader() override { Close(); }

  Result<End> Read(uint64_t rows, const TableFollower::Take& take) override {
    if (rows == 0) return End::kMore;
    if (rows_ == nullptr) {
      TUSK_ASSIGN(const End found, FindFile());
      if (found != End::kMore) return found;
    }
    // It waits for an engine only while other files make progress.
    if (rows_ == nullptr && engines_->busy >= FileFollower::kMaxOpenFiles &&
        std::exchange(waited_at_, engines_->reads) != engines_->reads)
      return End::kLater;
    ++engines_->reads;
    const Result<End> end = Give(rows, take);
    has_ended_ = end.ok() && *end == End::kEnded;
    if (!end.ok() || *end != End::kMore) Close();
    return end.ok() ? end : FileErrorForStream(end.status());
  }
  std::string position() const override {
    if (is_unfinished_) return kUnfinishedFile;
    return std::to_string(row_).append(kBeforeFileLength).append(std::to_string(length_)).append(has_ended_ ? kAfterLastRow : "");
  }
  uint64_t length() const override { return length_; }

 private:
  // Returns kMore if the file can be read now.
  Result<End> FindFile() {
    TUSK_TRY(files_->Refresh());
    const auto found = files_->listed().find(id_);
    // A writer may give up its file.
    if (found == files_->listed().end() && is_unfinished_) return End::kEnded;
    if (found == files_->listed().end())
      return NotFound("a file of " + files_->table_name() + " was removed before the stream had read all of it");
    const engine::FileRange range = engine::RangeOf(found->second);
    is_unfinished_ = range.end == 0 && row_ == 0;
    if (is_unfinished_) {
      length_ = 0;
      has_ended_ = false;
    }
    if (range.end == 0) return End::kUnfinished;
    file_ = found->second;
    if (has_ended_ && file_.size <= length_) return End::kEnded;
    // The listing may be half a second old.
    TUSK_ASSIGN(const dfs::FileStatus now, engines_->files->Stat(path()));
    if (now.under_construction) return End::kLater;
    if (row_ > 0 && length_ > 0 && now.length > length_) TUSK_TRY(CheckLastRowWasWhole());
    has_ended_ = false;
    length_ = file_.size = now.length;
    // With an end, the scan refuses another file that has taken this path.
    engine::SetRange({.inode = range.inode, .end = file_.size}, &file_);
    return End::kMore;
  }

  Status CheckLastRowWasWhole() const {
    TUSK_ASSIGN(const auto in, engines_->files->Open(path()));
    std::byte last{};
    TUSK_TRY(in->ReadAt(length_ - 1, std::span(&last, 1)));
    if (last == std::byte{'\n'}) return OkStatus();
    return Corruption(path() +
                      " has grown after it was read with a last row that had no line end; let its writer end each append " +
                      "with a row, or write the file under a name that begins with _ and then rename it");
  }

  Result<End> Give(uint64_t rows, const TableFollower::Take& take) {
    bool has_just_opened = rows_ == nullptr;
    if (has_just_opened) TUSK_TRY(Open());
    for (; rows > 0; --rows, ++row_) {
      TUSK_ASSIGN(const bool has_row, rows_->Next());
      // A scan reads the file as it is when the scan opens it, and that must be what the position says.
      if (std::exchange(has_just_opened, false)) {
        TUSK_ASSIGN(const dfs::FileStatus now, engines_->files->Stat(path()));
        if (now.under_construction || now.length != length_) return End::kLater;
      }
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
    TUSK_TRY(rows_->Begin(files_->rows().Only({file_}), files_->rows().sql));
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

  const std::string& path() const { return file_.path; }

  const std::shared_ptr<FileEngines> engines_;
  const std::shared_ptr<FollowedFiles> files_;
  const std::string id_;
  // The file has not been seen closed yet.
  bool is_unfinished_;
  // Whether all rows within `length_` have been read.
  bool has_ended_ = false;
  tables::DataFile file_;
  uint64_t row_ = 0, length_ = 0, waited_at_ = UINT64_MAX;
  std::unique_ptr<FileRows> rows_;
};

class ExternalFileFollower final : public FileFollower {
 public:
  ExternalFileFollower(FollowedTable table, const Clock& clock)
      : engines_(std::make_shared<FileEngines>(FileEngines{table.files})),
        files_(std::make_shared<FollowedFiles>(std::move(table), clock)) {}

  Result<std::vector<std::string>> Files() override {
    TUSK_TRY(files_->Refresh());
    std::vector<std::string> ids;
    for (const auto& [id, file] : files_->listed()) ids.push_back(id);
    return ids;
  }

  Result<std::vector<dfs::FileStatus>> Statuses() override {
    TUSK_TRY(files_->Refresh());
    std::vector<dfs::FileStatus> statuses;
    for (const auto& [id, file] : files_->listed()) {
      dfs::FileStatus& status = statuses.emplace_back();
      status.path = file.path;
      status.inode = dfs::InodeId(engine::RangeOf(file).inode);
      status.length = file.size;
      status.modified_ms = file.modified_ms;
      status.under_construction = engine::RangeOf(file).end == 0;
    }
    return statuses;
  }

  const FollowedTable& table() const override { return files_->table(); }

  std::string PathOf(const std::string& id) const override {
    return files_->listed().contains(id) ? files_->listed().at(id).path : files_->table_name();
  }

  Result<std::unique_ptr<FileReader>> Open(const std::string& id, const std::string& position) override {
    return std::unique_ptr<FileReader>(std::make_unique<ExternalFileReader>(engines_, files_, id, position));
  }

 private:
  const std::shared_ptr<FileEngines> engines_;
  const std::shared_ptr<FollowedFiles> files_;
};

}  // namespace

std::unique_ptr<FileFollower> FileFollower::Make(FollowedTable table, const Clock& clock) {
  return std::make_unique<ExternalFileFollower>(std::move(table), clock);
}

}  // namespace tusk::sql
