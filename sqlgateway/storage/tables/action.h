// One line of a table's log: what it says, and how it is written.
//
// Source: the Delta transaction log protocol, "Actions".
// Errors: kCorruption: no such action can be; the caller adds file and line.
// Thread: values; one LineReader belongs to one thread.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "common/base/result.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

struct Addition {
  DataFile file;
  bool data_change = true;  // false: its rows were in the table before
  bool operator==(const Addition&) const = default;
};
struct Removal {
  DataFile file;  // without times and stats; size and partition as far as the log tells them
  int64_t deleted_ms = 0;
  bool data_change = true;
  bool operator==(const Removal&) const = default;
};
// A file of the change data feed. If a version has any, they hold all of its changes of rows.
struct ChangeFile {
  DataFile file;
  bool operator==(const ChangeFile&) const = default;
};
struct Transaction {
  std::string application;
  int64_t version = 0;
  // It is only written. With delta.setTransactionRetentionDuration, Spark drops an action that has no time.
  std::optional<int64_t> updated_ms{};
  bool operator==(const Transaction&) const = default;
};
struct CommitInfo {
  int64_t time_ms = 0;
  std::optional<int64_t> in_commit_ms{};  // the time that counts, where the table has them
  std::string operation{}, statement{}, user{};
  std::string id{};           // of Commit
  std::string used_tables{};  // as in Change
  std::string sources{};      // as in Change
  bool operator==(const CommitInfo&) const = default;
};
struct Sidecar {  // a file beside a checkpoint, with more of its lines
  std::string path;
  bool operator==(const Sidecar&) const = default;
};
struct DomainMetadata {
  std::string domain;
  bool removed = false;
  bool operator==(const DomainMetadata&) const = default;
};
struct OtherAction {  // says nothing about which rows the table has, or is not known
  bool operator==(const OtherAction&) const = default;
};
using Action = std::variant<OtherAction, Addition, Removal, Metadata, Protocol, Transaction, CommitInfo, Sidecar, DomainMetadata,
                            ChangeFile>;

// Parses many lines with the same memory.
class LineReader {
 public:
  LineReader();
  ~LineReader();
  Result<Action> Read(std::string_view line);

 private:
  struct Impl;
  const std::unique_ptr<Impl> impl_;
};

// With a line feed. Not for those that are only read: DomainMetadata, Sidecar and OtherAction.
void AppendLine(const Addition& addition, std::string* lines);
void AppendLine(const Removal& removal, std::string* lines);
void AppendLine(const ChangeFile& change, std::string* lines);
void AppendLine(const Metadata& metadata, std::string* lines);
void AppendLine(const Protocol& protocol, std::string* lines);
void AppendLine(const Transaction& transaction, std::string* lines);
void AppendLine(const CommitInfo& info, std::string* lines);

// Which rows of a file are deleted, as the protocol compares it: together with the path it names a file in the log.
std::string DeletionVectorId(std::string_view deletion_vector);

}  // namespace tusk::sql::tables
