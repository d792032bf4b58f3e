#include "sqlgateway/api/table_follower.h"

#include <chrono>
#include <optional>
#include <utility>

#include "common/base/try.h"
#include "dfs/client/change_watch.h"
#include "sqlgateway/api/field_fit.h"
#include "sqlgateway/api/file_rows.h"
#include "sqlgateway/api/new_rows.h"
#include "sqlgateway/api/table_position.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/change_feed.h"
#include "sqlgateway/execution/warehouse/rows/row_log.h"
#include "sqlgateway/execution/warehouse/warehouse.h"
#include "sqlgateway/storage/tables/file_addresses.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/log_reader.h"
#include "sqlgateway/storage/tables/path_text.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql {
namespace {

constexpr std::chrono::milliseconds kLookAtLogEvery{100};
constexpr std::chrono::seconds kFlushRowLogEvery{1};  // each move is a commit and a small file
constexpr uint8_t kMayWrite = 2;
constexpr std::string_view kBeginAnew = "; submit the stream under another --name to begin anew";

// Other codes would blame the stream's program, or one of its tasks.
Status ForStream(const Status& status, const std::string& table) {
  if (status.code() == Code::kInvalidArgument) return status;
  return IoError("cannot read " + table + ": " + ToPlainStatus(status).message());
}

// The table as it is, without the rows of its row log.
struct OpenedTable {
  std::unique_ptr<warehouse::Warehouse> warehouse;
  std::string folder;
  tables::SnapshotPtr newest;
  int64_t named_version = -1;
};

Result<OpenedTable> OpenFollowed(const FollowedTable& table) {
  TUSK_ASSIGN(const warehouse::TableName name, warehouse::ParseTableName(table.name));
  TUSK_ASSIGN(auto warehouse, warehouse::Warehouse::Open(table.files, table.warehouse, ""));
  const auto found = warehouse->Resolve(name.name);
  // SQL's refusals, as of a name that is not there or is a view's.
  if (found.status().code() == Code::kFailedPrecondition) return InvalidArgument(ToPlainStatus(found.status()).message());
  TUSK_TRY(found.status());
  TUSK_ASSIGN(auto newest, warehouse->catalog().Snapshot(found->folder));
  TUSK_TRY(ToPlainStatus(warehouse::CheckHasOwnRows(newest->metadata, table.name)));
  if (name.version > newest->version)
    return InvalidArgument("there is no " + table.name + "; the newest version is " + std::to_string(newest->version));
  return OpenedTable{std::move(warehouse), found->folder, std::move(newest), name.version};
}

Result<std::string> ListOfFields(const FollowedTable& table, const std::string& name, const tables::Metadata& metadata) {
  return ReadList(name, table.options.change_feed ? warehouse::WithChangeFeedColumns(metadata) : metadata, table.fields);
}

class LogFollower final : public TableFollower {
 public:
  LogFollower(FollowedTable table, OpenedTable opened, std::unique_ptr<FileRows> rows, const Clock& clock)
      : table_(std::move(table)),
        name_(table_.name.substr(0, table_.name.rfind('@'))),
        folder_(std::move(opened.folder)),
        clock_(clock),
        warehouse_(std::move(opened.warehouse)),
        rows_(std::move(rows)),
        newest_(std::move(opened.newest)) {}

  // `version` -1: behind all that has been acknowledged, even if that means to wait for the server.
  Status Begin(int64_t version) {
    if (version < 0) {
      TUSK_ASSIGN(newest_, warehouse_->catalog().CaughtUp(folder_));
      version = newest_->version;
      move_at_ = clock_.Now() + kFlushRowLogEvery;
    }
    const bool whole = !table_.options.only_new && (version < newest_->version || !newest_->files.empty());
    return GoOn({newest_->metadata.id, {.whole = whole, .version = whole ? version : version + 1}});
  }

  Status GoOn(TablePosition position) {
    told_ = std::move(position);
    next_ = told_.place;
    warehouse_->catalog().UseRowLogs([this](const std::string& folder, tables::SnapshotPtr table) {
      return warehouse::CatchUp(warehouse_->catalog(), folder, std::move(table),
                                std::bind_front(&LogFollower::FlushRowLog, this));
    });
    return CheckSameTable();
  }

  Result<bool> Read(uint64_t rows, const Take& take) override {
    const Result<bool> more = Give(rows, take);
    if (more.ok() && *more) return true;
    const bool has_given = std::exchange(has_given_, false);
    if (more.ok() || (has_given && more.status().code() == Code::kInvalidArgument)) return false;
    return ForStream(more.status(), name_);
  }
  std::string position() const override { return ToText(told_); }

 private:
  Result<bool> Give(uint64_t rows, const Take& take) {
    for (; rows > 0; --rows) {
      while (!has_row_) {
        TUSK_ASSIGN(const bool has_file, FindFile());
        if (!has_file) return false;
        TUSK_TRY(OpenFile());
      }
      size_t column = 0;
      if (const auto taken = take(rows_->Row(), &column); taken != row_internal::Taken::kValue) return Misread(taken, column);
      has_given_ = true;
      ++next_.row;
      // At once, so that no position names a file that is read to its end: that may have been vacuumed when the stream goes on.
      TUSK_TRY(FetchRow());
      told_.place = next_;
    }
    return true;
  }

  Status FetchRow() {
    TUSK_ASSIGN(has_row_, rows_->Next());
    if (has_row_) return OkStatus();
    next_.row = 0;
    if (++next_.file == files_.size()) NextVersion();
    return OkStatus();
  }
  void NextVersion() {
    next_ = {.version = next_.version + 1};
    files_.clear();
    end_version();
  }

  Result<bool> FindFile() {
    while (files_.empty()) {
      TUSK_TRY(Look());
      if (next_.version > newest_->version) return false;
      const Status listed = ListFiles();
      if (listed.code() == Code::kNotFound) return Gone("its log no longer has version " + std::to_string(next_.version));
      TUSK_TRY(listed);
      if (next_.file >= files_.size()) NextVersion();
    }
    return true;
  }

  Status ListFiles() {
    if (next_.whole) {
      TUSK_ASSIGN(const tables::SnapshotPtr then, AtNextVersion());
      columns_ = then->metadata;
      commit_ms_ = then->time_ms;
      for (tables::DataFile& file : OldestFirst(then->files)) files_.push_back({std::move(file)});
      return OkStatus();
    }
    TUSK_ASSIGN(const tables::CommitEntry commit,
                tables::ReadCommitFile(*table_.files, folder_, tables::CommitName(next_.version)));
    if (ChangesRows(commit) && !table_.options.skip_changes && !table_.options.change_feed) {
      return InvalidArgument("version " + std::to_string(next_.version) + " of " + name_ + " has changed or deleted rows" +
                             (commit.info.operation.empty() ? "" : " (" + commit.info.operation + ")") +
                             ", and a stream can only follow rows that are added; to pass over such commits, give RowsOf "
                             "{.skip_changes = true} and submit it again, or read its change feed");
    }
    std::vector<warehouse::ChangedFile> files;
    if (table_.options.change_feed) {
      files = warehouse::ChangeFeedOf(commit);
    } else {
      for (tables::DataFile& file : FilesWithNewRows(commit)) files.push_back({std::move(file)});
    }
    for (const warehouse::ChangedFile& changed : files) TUSK_TRY(tables::CheckAddresses(*table_.files, changed.file));
    commit_ms_ = commit.info.in_commit_ms.value_or(commit.info.time_ms);
    if (commit.metadata) columns_ = commit.metadata;
    if (!columns_ && !files.empty()) {
      TUSK_ASSIGN(const tables::SnapshotPtr then, AtNextVersion());
      columns_ = then->metadata;
    }
    files_ = std::move(files);
    return OkStatus();
  }
  Result<tables::SnapshotPtr> AtNextVersion() const {
    if (next_.version == newest_->version) return newest_;
    return tables::AtVersion(*table_.files, folder_, warehouse_->catalog().format(), next_.version);
  }

  Status OpenFile() {
    auto share = std::make_shared<tables::Snapshot>();
    share->metadata = WithLaterColumns(*columns_, newest_->metadata);
    const warehouse::ChangedFile& file = files_[next_.file];
    share->files = {file.file};
    TUSK_ASSIGN(const std::string list, ListOfFields(table_, name_ + "@" + std::to_string(next_.version), share->metadata));
    const std::string from = table_.options.change_feed
                                 ? warehouse::RowsOfChangeFeed(file, next_.version, commit_ms_, "share", &share->metadata)
                                 : "share";
    const std::string path = tables::AbsolutePath(folder_, share->files.front().path);
    const Status opened = ReadUpToNextRow({std::move(share), folder_}, "SELECT " + list + " FROM " + from);
    if (opened.ok()) return opened;
    TUSK_ASSIGN(const bool is_there, table_.files->Exists(path));
    return is_there ? opened : Gone(path + " has been vacuumed or deleted");
  }
  Status ReadUpToNextRow(engine::TableData file, const std::string& query) {
    TUSK_TRY(rows_->Begin(std::move(file), query));
    for (uint64_t row = 0; row < next_.row; ++row) {
      TUSK_ASSIGN(const bool has_row, rows_->Next());
      if (!has_row) return Corruption("a file has fewer rows than the stream has read of it");
    }
    return FetchRow();
  }

  // For new versions. Ingested rows are made one only when all others have been given.
  Status Look() {
    if (clock_.Now() < look_at_) return OkStatus();
    const auto newest = log_.Get([this] { return warehouse_->catalog().Snapshot(folder_); });
    if (newest.status().code() == Code::kNotFound)
      return InvalidArgument(name_ +
                             " has been dropped or renamed while the stream read it; submit it again with the table's name");
    TUSK_TRY(newest.status());
    const bool is_at_end = next_.version > newest_->version;
    newest_ = *newest;
    if (is_at_end && clock_.Now() >= move_at_ && !row_log_.IsCurrent()) {
      move_at_ = clock_.Now() + kFlushRowLogEvery;
      // The next look must not return an older version than this one.
      log_.Invalidate();
      auto caught_up = row_log_.Record([this] { return warehouse_->catalog().CaughtUp(folder_); });
      if (!caught_up.ok()) row_log_.Invalidate();
      TUSK_ASSIGN(newest_, std::move(caught_up));
    }
    TUSK_TRY(CheckSameTable());
    look_at_ = clock_.Now() + kLookAtLogEvery;
    return OkStatus();
  }
  // Who may only read leaves them to the server, and does not wait for it: that would hold up the stream's other sources and its timers.
  Status FlushRowLog(const std::string& folder, rowlog::Position end) {
    const Status may = table_.files->CheckAccess(tables::LogFolder(folder), kMayWrite);
    if (may.code() == Code::kPermissionDenied) return OkStatus();
    TUSK_TRY(may);
    return warehouse_->FlushRowLog(folder, end).status();
  }

  Status CheckSameTable() const {
    if (newest_->metadata.id != told_.table_id)
      return InvalidArgument(name_ + " is not the table that the stream has read until now" + std::string(kBeginAnew));
    if (next_.version <= newest_->version + 1) return OkStatus();
    return InvalidArgument(name_ + " has gone back to version " + std::to_string(newest_->version) +
                           ", and the stream has read later ones" + std::string(kBeginAnew));
  }
  Status Gone(const std::string& what) const {
    return InvalidArgument("the stream cannot get all rows of " + name_ + ": " + what + std::string(kBeginAnew));
  }
  Status Misread(row_internal::Taken taken, size_t column) const {
    const std::string what = "column \"" + rows_->ColumnName(column) + "\" of " + name_;
    if (taken == row_internal::Taken::kDamaged) return Corruption(what + " is not what its type says");
    return InvalidArgument(what +
                           " has a NULL, but the stream's field cannot hold it; make it a std::optional and submit it again");
  }

  const FollowedTable table_;
  const std::string name_, folder_;
  const Clock& clock_;
  const std::unique_ptr<warehouse::Warehouse> warehouse_;
  const std::unique_ptr<FileRows> rows_;
  tables::SnapshotPtr newest_;
  dfs::Watched<tables::SnapshotPtr> log_;
  dfs::ChangeWatch row_log_;
  TimePoint look_at_{}, move_at_{};

  TablePosition told_;                         // behind the last row that was given
  RowPlace next_;                              // also behind the versions without rows that have come since
  std::vector<warehouse::ChangedFile> files_;  // of that version; none: they are not known yet
  std::optional<tables::Metadata> columns_;    // the same
  int64_t commit_ms_ = 0;                      // the same
  bool has_row_ = false;                       // `rows_` is at `next_`
  bool has_given_ = false;                     // since Read last said false
};

Result<std::unique_ptr<TableFollower>> OpenFollower(FollowedTable table, const std::string& position, const Clock& clock) {
  TUSK_ASSIGN(OpenedTable opened, OpenFollowed(table));
  TUSK_ASSIGN(auto rows, FileRows::Make(table.files));
  const int64_t version = opened.named_version;
  auto follower = std::make_unique<LogFollower>(std::move(table), std::move(opened), std::move(rows), clock);
  if (position.empty()) {
    TUSK_TRY(follower->Begin(version));
  } else {
    TUSK_ASSIGN(TablePosition parsed, ParseTablePosition(position));
    TUSK_TRY(follower->GoOn(std::move(parsed)));
  }
  return std::unique_ptr<TableFollower>(std::move(follower));
}

}  // namespace

Status CheckFollowed(const FollowedTable& table) {
  const auto opened = OpenFollowed(table);
  if (!opened.ok()) return ForStream(opened.status(), table.name);
  const tables::Snapshot& newest = *opened->newest;
  if (table.options.change_feed && table.options.skip_changes)
    return InvalidArgument("change_feed and skip_changes contradict each other; choose one for " + table.name);
  if (table.options.change_feed && !tables::HasChangeDataFeed(newest.protocol, newest.metadata))
    return InvalidArgument(table.name + " has no change data feed; run ALTER TABLE ... SET (delta.enableChangeDataFeed = true)");
  return ListOfFields(table, table.name, newest.metadata).status();
}

Result<std::vector<RowField>> FieldsOfFollowed(const FollowedTable& table) {
  const auto opened = OpenFollowed(table);
  return opened.ok() ? FieldsOfColumns(table.name, opened->newest->metadata) : ForStream(opened.status(), table.name);
}

Result<std::unique_ptr<TableFollower>> TableFollower::Open(FollowedTable table, const std::string& position, const Clock& clock) {
  const std::string name = table.name;
  auto follower = OpenFollower(std::move(table), position, clock);
  if (!follower.ok()) return ForStream(follower.status(), name);
  return follower;
}

}  // namespace tusk::sql
