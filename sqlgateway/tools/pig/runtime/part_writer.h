// Writes the rows of one task to one file, directly or through the command of a STREAM. Tasks use it as a format of COPY.
//
// Errors: a Status, or engine::Raise for a value that has no text.
// Durability: a file that is not temporary is on disk after Close.
// Thread: one.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "common/storage/temporary_files.h"
#include "mapreduce/io/output_file.h"
#include "sqlgateway/execution/jobs/database.h"
#include "sqlgateway/tools/pig/runtime/child_program.h"
#include "sqlgateway/tools/pig/runtime/storage.h"

namespace tusk::sql::pig {

struct WriteSpec {
  Storage storage{};
  Schema schema{};
  // The name of a format of common/compress, or empty.
  std::string compression{};
  bool is_temporary = true;
  // A command line for bash, or empty.
  std::string command{};
  // The command runs in the current directory, or else in a new one that has these files: the path of each, and its name there.
  bool runs_in_place = false;
  std::vector<std::pair<std::string, std::string>> command_files{};
};

class PartWriter {
 public:
  static Result<std::unique_ptr<PartWriter>> Open(dfs::FileSystem& files, WriteSpec spec, const std::string& path,
                                                  std::function<bool()> is_stopped);
  ~PartWriter();

  Status Write(duckdb::DataChunk& rows);
  Status Close();

 private:
  explicit PartWriter(WriteSpec spec) : spec_(std::move(spec)) {}
  Status StartCommand(dfs::FileSystem& files, std::function<bool()> is_stopped);
  Status FlushIfLargerThan(size_t bytes);

  const WriteSpec spec_;
  std::unique_ptr<mr::OutputFile> file_;
  std::string buffer_;
  storage::TemporaryDirectory command_directory_;
  bool has_rows_ = false;
  std::unique_ptr<ChildProgram> command_;
};

// Returns what follows COPY (...) so that each attempt of a task writes a file of its own name in the directory.
std::string CopyTarget(const WriteSpec& spec, const std::string& directory);
void AddPartWriter(jobs::Database& database);

}  // namespace tusk::sql::pig
