// The rows of a table for a stream: those of one version, then those that each later version adds.
//
// The position depends only on which rows have been given, not on when the table was looked at, so a batch that is run again ends where it ended.
// Errors: kInvalidArgument: it cannot go on until somebody changes the program, which stops a stream; kIoError: another follower may do
// better, at the position that this one had before the batch.
// Thread: one.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.h"
#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/api/row_codec.h"

namespace tusk::sql {

struct FollowOptions {
  bool only_new = false;      // without the rows that the table has when the stream begins with it
  bool skip_changes = false;  // commits that change or delete rows give nothing, instead of stopping the stream
  // Reads the table's change data feed, so the fields may also be _change_type, _commit_version and _commit_timestamp. Of each
  // version, the rows that it removes come before those that it adds.
  bool change_feed = false;
};

struct FollowedTable {
  std::shared_ptr<dfs::FileSystem> files;
  std::string warehouse, name;  // "shop.visits"; "shop.visits@12" begins with that version
  std::vector<RowField> fields;
  FollowOptions options{};
};

// Whether there is such a table, with columns for the fields.
Status CheckFollowed(const FollowedTable& table);
// Returns a field for each column of the table. `table.fields` is not used.
Result<std::vector<RowField>> FieldsOfFollowed(const FollowedTable& table);

class TableFollower {
 public:
  // `position`: empty at the beginning. The clock outlives it.
  static Result<std::unique_ptr<TableFollower>> Open(FollowedTable table, const std::string& position, const Clock& clock);
  virtual ~TableFollower() = default;

  // Gets a row as row_internal::TakeRow does, and says which column it could not take, if any.
  using Take = std::function<row_internal::Taken(std::string_view row, size_t* column)>;
  // At most so many rows. True: there may be more at once. A kInvalidArgument comes behind a false, so that the rows before it are committed.
  virtual Result<bool> Read(uint64_t rows, const Take& take) = 0;
  virtual std::string position() const = 0;
  // It is called after the last row of each version. The rows of one version have no order of time.
  std::function<void()> end_version = [] {};
};

// Reads one file of an external table.
class FileReader {
 public:
  // kLater means that other files must be read first, and kUnfinished that the file's writer has not closed it.
  enum class End { kMore, kLater, kUnfinished, kEnded };
  virtual ~FileReader() = default;
  virtual Result<End> Read(uint64_t rows, const TableFollower::Take& take) = 0;
  virtual std::string position() const = 0;
  // After kEnded, the length up to which it has read the file. If the file grows, a later Read goes on.
  virtual uint64_t length() const = 0;
};

// Finds the files of an external table as they appear.
class FileFollower {
 public:
  // Each file that is being read takes an engine with its buffers.
  static constexpr size_t kMaxOpenFiles = 4;
  // The clock outlives the follower.
  static std::unique_ptr<FileFollower> Make(FollowedTable table, const Clock& clock);
  virtual ~FileFollower() = default;

  // Returns an id for each file. A file keeps its id when it is renamed. Files that are being written are included.
  virtual Result<std::vector<std::string>> Files() = 0;
  // Returns the same files with their inodes, paths, lengths, modification times, and whether they are being written.
  virtual Result<std::vector<dfs::FileStatus>> Statuses() = 0;
  virtual const FollowedTable& table() const = 0;
  virtual std::string PathOf(const std::string& id) const = 0;
  // `position` is empty at the beginning.
  virtual Result<std::unique_ptr<FileReader>> Open(const std::string& id, const std::string& position) = 0;
};

}  // namespace tusk::sql
