// Keeps a background writer from delaying the syncs of others. A DataNode hands a file to its disk several megabytes at a time,
// and every sync on that disk then waits for them. A paced file is synced after each small step instead.
//
// Thread: any. It applies to the whole process, because the SQL engine creates and writes files on threads of its own.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "dfs/client/file_system.h"

namespace tusk::dfs {

class PacedWrites {
 public:
  struct Options {
    // Chooses among the files that are created while the PacedWrites exists.
    std::function<bool(const std::string& path)> applies_to;
    uint64_t step_bytes = 0;
    // The writing thread calls this whenever a file's length reaches a multiple of `step_bytes`.
    std::function<bool()> should_sync;
  };
  explicit PacedWrites(Options options);
  // Files that are still open continue at full speed.
  ~PacedWrites();
  PacedWrites(const PacedWrites&) = delete;

  // Returns the stream unchanged if no PacedWrites applies to its new file.
  static std::unique_ptr<OutputStream> Apply(std::unique_ptr<OutputStream> stream);

 private:
  const std::shared_ptr<const Options> options_;
};

}  // namespace tusk::dfs
