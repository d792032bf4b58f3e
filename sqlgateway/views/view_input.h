// An input of a continuous view: a table, the files of an external table, or a Kafka topic.
//
// Errors: kAborted if the input's definition has changed, so that the view must be planned again. After any error, and after a
//         micro-batch that was not committed, the input must not be used again.
// Thread: that of the context.
#pragma once

#include <memory>
#include <string>

#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/views/view_plan.h"
#include "sqlgateway/views/view_position.h"

namespace tusk::sql::views {

// The texts in these two structs are FROM items of the engine, with the types that users see.
struct InputVersion {
  std::string rows{};
  // If this is set, the rows are those of the table together with `unstored`, which may be an empty text.
  std::optional<warehouse::Target> table{};
  std::string unstored{};
  // The size of the files.
  uint64_t bytes = 0;
};

inline uint64_t BytesOfFiles(const std::vector<tables::DataFile>& files) {
  uint64_t bytes = 0;
  for (const tables::DataFile& file : files) bytes += file.size;
  return bytes;
}

inline InputVersion VersionOf(warehouse::Context& context, const warehouse::Target& table) {
  return {ShownRows(table.snapshot->metadata, context.names.Mark({table.snapshot, table.relation.folder})), table, "",
          BytesOfFiles(table.snapshot->files)};
}

// after = before + added - removed.
struct InputRows {
  InputVersion before{}, after{};
  // These two are empty if there are no such rows.
  std::string added{}, removed{};
  // The difference cannot be told, so only `after` is set.
  bool needs_recomputation = false;
  // The size of the files of `added` and `removed`.
  uint64_t changed_bytes = 0;

  bool has_changed() const { return !added.empty() || !removed.empty(); }
};

class ViewInput {
 public:
  virtual ~ViewInput() = default;

  // Looks for changes since the committed position, and returns the position after them.
  virtual Result<InputPosition> Poll(warehouse::Context& context, const InputPosition& committed) = 0;
  // Moves on to what has been committed since the poll, and returns the new position if there is one. Tables are read as of one
  // moment by repeating this until none of them moves.
  virtual Result<std::optional<InputPosition>> Recheck(warehouse::Context&) { return std::optional<InputPosition>(); }
  // Returns the rows up to the last position. With `only_after`, the difference is not needed. What the input has to store
  // becomes part of the context's transaction.
  virtual Result<InputRows> Read(ViewQueries& queries, const InputPosition& committed, bool only_after) = 0;
  // A poll may read only a part of what a topic has. The second tells whether the polls since the first have reached its end.
  virtual void LookForEnd() {}
  virtual bool HasReachedEnd() const { return true; }
  // Follows the commit of a micro-batch.
  virtual void OnCommitted() {}
};

// `lookup` outlives the input.
Result<std::unique_ptr<ViewInput>> OpenTableInput(warehouse::Context& context, const PlannedInput& input, RowLookup& lookup);
// Without `is_joined`, the rows of a micro-batch that needs no recomputation have neither `before` nor `after`.
std::unique_ptr<ViewInput> OpenDirectoryInput(const PlannedInput& input, bool is_joined);
// `directory` takes scratch files. `records` is the folder of the table that keeps all records, or is empty.
Result<std::unique_ptr<ViewInput>> OpenKafkaInput(const PlannedInput& input, size_t number, const std::string& directory,
                                                  const std::string& records);

// Returns a FROM item of the engine. This is defined in directory_input.cc.
Result<std::string> RowsOfFileQuery(warehouse::Context& context, const warehouse::FileQuery& query);

// Entries with this prefix in the directory of a generation are no longer needed once their micro-batch has ended.
inline constexpr std::string_view kScratchPrefix = "scratch-";

}  // namespace tusk::sql::views
