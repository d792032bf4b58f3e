// From lines of the log to a table's state. Thread: values; no file is opened here.
//
// Source: the Delta transaction log protocol, "Action Reconciliation".
// Errors: kCorruption names the file and the line.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/storage/tables/action.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

// Calls `take` for each line; `file` is for errors. An empty file is one that was torn.
Status ReadLines(std::string_view lines, const std::string& file,
                 const std::function<Status(Action&&, std::string_view line)>& take);

// What one version did.
struct CommitEntry {
  CommitInfo info;
  std::vector<Addition> added;
  std::vector<Removal> removed;
  std::optional<Metadata> metadata;
  std::optional<Protocol> protocol;
  std::vector<Transaction> transactions;
  std::vector<DomainMetadata> domains;
  std::vector<Sidecar> sidecars;  // of a checkpoint
  std::vector<ChangeFile> change_files{};
};
Result<CommitEntry> ReadCommit(std::string_view lines, const std::string& file);

class Replay {
 public:
  Replay() = default;                                      // from nothing
  explicit Replay(const Snapshot& from) : from_(&from) {}  // which stays as it is, and outlives this

  // Commits in order; a checkpoint comes first, and as one commit, or as several if it has several files.
  void Apply(CommitEntry&& entry);
  // With files, metadata and protocol; version and times are the caller's. kCorruption: there was no metadata or protocol.
  Result<Snapshot> Finish();

 private:
  const DataFile* Find(const std::string& path) const;
  std::vector<DataFile> MergedFiles();
  const std::vector<DataFile>& Base() const { return from_ != nullptr ? from_->files : files_; }

  const Snapshot* const from_ = nullptr;
  std::vector<DataFile> files_;                             // by path, if it began with nothing
  std::map<std::string, std::optional<DataFile>> changed_;  // against those; nothing: removed
  std::optional<Metadata> metadata_;
  std::optional<Protocol> protocol_;
  std::map<std::string, int64_t> transactions_;
};

}  // namespace tusk::sql::tables
