// The events of the binary log, version 4, as MySQL from 8.0 on and MariaDB from 10.5 on write them.
//
// Errors: kCorruption.
// Thread: pure functions. Views point into the bytes that were parsed.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "ingest/databases/binlog/gtid.h"

namespace tusk::databases::binlog {

enum class EventType : uint8_t {
  kQuery = 2,
  kStop = 3,
  kRotate = 4,
  kIntVariable = 5,
  kAppendBlock = 9,
  kDeleteFile = 11,
  kRandomSeed = 13,
  kUserVariable = 14,
  kFormatDescription = 15,
  kXid = 16,
  kBeginLoad = 17,
  kExecuteLoad = 18,
  kTableMap = 19,
  kWriteRowsV1 = 23,
  kUpdateRowsV1 = 24,
  kDeleteRowsV1 = 25,
  kIncident = 26,
  kHeartbeat = 27,
  kRowsQuery = 29,
  kWriteRows = 30,
  kUpdateRows = 31,
  kDeleteRows = 32,
  kGtid = 33,
  kPreviousGtids = 35,
  kViewChange = 37,
  kXaPrepare = 38,
  kPartialUpdateRows = 39,
  kTransactionPayload = 40,
  kHeartbeatV2 = 41,
  kTaggedGtid = 42,
  // The rest are MariaDB's.
  kAnnotateRows = 160,
  kCheckpoint = 161,
  kMariaDbGtid = 162,
  kGtidList = 163,
  kStartEncryption = 164,
  kCompressedQuery = 165,
  kCompressedWriteRowsV1 = 166,
  kCompressedUpdateRowsV1 = 167,
  kCompressedDeleteRowsV1 = 168,
};

inline constexpr size_t kEventHeaderBytes = 19;

struct Event {
  EventType type = EventType::kStop;
  uint32_t time_s = 0, server_id = 0;
  uint16_t flags = 0;
  std::string_view body;

  bool uses_temporary_table() const { return (flags & 0x04) != 0; }
  bool is_ignorable() const { return (flags & 0x80) != 0; }
};

// Returns the size that the header at the front of `bytes` gives.
size_t EventSize(std::string_view bytes);

// Verifies the CRC-32. A format description says itself whether it has one, and sets `has_checksum` for the events after it.
Result<Event> ParseEvent(std::string_view bytes, bool& has_checksum);

// The event that begins a transaction.
struct GtidEvent {
  Gtid gtid;
  int64_t commit_time_us = 0;
  // The transaction ends with its first statement, unless that is BEGIN or XA START.
  bool is_standalone = true;
  bool is_xa_prepare = false;
  // With binlog_alter_two_phase, MariaDB also logs an ALTER when it starts, and when it is rolled back.
  bool is_uncommitted_alter = false;
};
Result<GtidEvent> ParseGtidEvent(const Event& event);

struct QueryEvent {
  // This is the session's default database.
  std::string_view database;
  // It is in the client's character set.
  std::string statement;
  bool has_backslash_escapes = true;
  // The SQL mode gives some types or literals another meaning.
  bool has_other_dialect = false;
};
Result<QueryEvent> ParseQueryEvent(const Event& event);

struct RowsEvent {
  enum class Kind { kInsert, kUpdate, kDelete };
  Kind kind = Kind::kInsert;
  uint64_t table_id = 0, columns = 0;
  // The table maps before it are no longer valid.
  bool ends_statement = false;
  // Without foreign_key_checks, nothing cascades.
  bool checks_foreign_keys = true;
  // All columns have their whole value.
  bool has_full_images = true;
  bool is_compressed = false;
  // An update has two images for each row, the old one first.
  std::string_view images;
};
bool IsRowsEvent(EventType type);
Result<RowsEvent> ParseRowsEvent(const Event& event);

}  // namespace tusk::databases::binlog
