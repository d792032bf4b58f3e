// A table at one version: what its Delta Lake log says up to there. Thread: values; a Snapshot is not changed once it is shared.
//
// Source: the Delta transaction log protocol (delta-io/delta, PROTOCOL.md).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace tusk::sql::tables {

struct Field {
  std::string name;
  std::string type;  // Delta's, as JSON without the quotes of a primitive one: long, decimal(10,2), {"type":"array",...}
  bool nullable = true;
  std::map<std::string, std::string> metadata{};  // values are JSON
  bool operator==(const Field&) const = default;
};

struct Metadata {
  std::string id;
  std::string name{}, description{};
  std::vector<Field> fields;
  std::vector<std::string> partition_columns;
  std::map<std::string, std::string>
      configuration;  // delta.constraints.NAME, delta.columnMapping.mode ...; ours begin with "tusk."
  int64_t created_ms = 0;
  bool operator==(const Metadata&) const = default;
};

struct Protocol {
  int reader = 1, writer = 2;
  std::vector<std::string> reader_features{}, writer_features{};
  bool operator==(const Protocol&) const = default;
};

struct DataFile {
  std::string path;                                             // below the table's folder, or absolute; no escapes
  std::map<std::string, std::optional<std::string>> partition;  // value of each partition column, as text; by PhysicalName
  uint64_t size = 0;
  int64_t modified_ms = 0;
  std::string stats{};            // JSON as in the log: numRecords, minValues, maxValues, nullCount; may be empty
  std::string deletion_vector{};  // JSON as in the log; empty: none
  // The path as the log spells it, if EncodePath spells it otherwise. Other readers match add and remove actions by this text.
  std::string logged_path{};
  bool operator==(const DataFile&) const = default;
};

struct Snapshot {
  int64_t version = -1;
  int64_t time_ms = 0;  // of its last commit
  Protocol protocol;
  Metadata metadata;
  std::vector<DataFile> files;                  // by path
  std::map<std::string, int64_t> transactions;  // the last version that each application has written (idempotent writes)
  uint64_t log_inode = 0;                       // of its last log entry: a table made anew in this place has others
};

}  // namespace tusk::sql::tables
