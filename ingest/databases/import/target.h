// Where imports write. For each source, Begin is called, then Progress if the import is incremental, and then Write.
//
// Durability: nothing is visible before Commit, which makes all rows and positions durable in one step.
// Recovery: none is needed. A run that was killed has either committed or changed nothing.
// Thread: one.
#pragma once

#include "common/config/config.h"
#include "dfs/client/commit_markers.h"
#include "ingest/databases/import/position.h"
#include "ingest/databases/import/source.h"

namespace tusk::databases {

struct TargetProgress {
  bool has_rows = false;
  std::optional<Position> position{};
  // The position was found from the rows above --last-value. Its source is 0 unless an incremental import has written to them.
  bool is_from_rows = false;
};

inline constexpr std::string_view kImportEffect = "import";

class Target {
 public:
  virtual ~Target() = default;

  // Returns the name of the table or directory.
  virtual Result<std::string> Begin(const Source& source) = 0;
  virtual Result<TargetProgress> Progress(const Source& source) = 0;
  // Returns the number of rows.
  virtual Result<uint64_t> Write(const Source& source, const std::optional<Position>& position) = 0;
  // With `markers`, the same step creates that of kImportEffect.
  virtual Status Commit(const std::optional<dfs::CommitMarkers>& markers) = 0;
};

// The arguments must outlive the target.
Result<std::unique_ptr<Target>> OpenTableTarget(const ImportOptions& options, const config::Config& config);
Result<std::unique_ptr<Target>> OpenDirectoryTarget(const ImportOptions& options, const config::Config& config);

}  // namespace tusk::databases
