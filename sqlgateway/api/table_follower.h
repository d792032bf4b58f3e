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
};

struct FollowedTable {
  std::shared_ptr<dfs::FileSystem> files;
  std::string warehouse, name;  // "shop.visits"; "shop.visits@12" begins with that version
  std::vector<RowField> fields;
  FollowOptions options{};
};

// Whether there is such a table, with columns for the fields.
Status CheckFollowed(const FollowedTable& table);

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
};

}  // namespace tusk::sql
