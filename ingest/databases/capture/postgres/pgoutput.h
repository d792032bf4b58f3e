// Decodes what PostgreSQL sends after START_REPLICATION with the plugin pgoutput, in version 1 and with values as text.
//
// Source: PostgreSQL 15, "Streaming Replication Protocol" and "Logical Replication Message Formats".
// Errors: kCorruption. Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ingest/databases/capture/change_source.h"

namespace tusk::databases::capture::pgoutput {

// A position in the write-ahead log.
using Lsn = uint64_t;
std::string LsnText(Lsn lsn);
std::optional<Lsn> ParseLsn(std::string_view text);

struct RelationColumn {
  std::string name{};
  uint32_t type = 0;
  int32_t modifier = -1;
  // With REPLICA IDENTITY FULL, this holds for all columns.
  bool is_identity = false;
  bool operator==(const RelationColumn&) const = default;
};

// Only the members of its kind are set. Values point into the decoded bytes.
struct Message {
  // kOther is for origins, types and messages of applications.
  enum class Kind : uint8_t { kKeepalive, kBegin, kCommit, kRelation, kInsert, kUpdate, kDelete, kTruncate, kOther };
  Kind kind = Kind::kOther;
  // For kBegin, the start of the commit record, and for kCommit its end. For kKeepalive, how far the server has sent the log.
  Lsn lsn = 0;
  // In microseconds since 1970.
  int64_t commit_time_us = 0;
  uint32_t relation = 0;
  std::vector<RelationColumn> columns{};
  // An old row that is not whole has only the columns of the replica identity.
  std::vector<Value> old_row{}, row{};
  bool is_old_row_whole = false;
  std::vector<uint32_t> truncated{};
};

// `bytes` is the body of one CopyData message. `message` is passed in, so that its memory is used again.
Status Decode(std::string_view bytes, Message* message);

// Returns the body of a standby status update.
std::string EncodeStatusUpdate(Lsn received, Lsn confirmed, int64_t now_us, bool wants_reply);

}  // namespace tusk::databases::capture::pgoutput
