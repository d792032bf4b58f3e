#include "ingest/databases/binlog/event.h"

#include <zlib.h>

#include <bit>
#include <limits>

#include "common/base/try.h"
#include "ingest/databases/binlog/compression.h"
#include "ingest/databases/binlog/cursor.h"

namespace tusk::databases::binlog {
namespace {

constexpr size_t kChecksumBytes = 4;
constexpr uint64_t kCommitTimeMask = (uint64_t{1} << 55) - 1;

Status DamagedEvent(EventType type, std::string_view fault = "is damaged") {
  return Corruption("an event of type " + std::to_string(static_cast<int>(type)) + " in the binary log " + std::string(fault));
}

// In MySQL's serialization library, the ones at the low end of the first byte count the bytes that follow.
uint64_t ReadSerializedNumber(Cursor& in) {
  const uint8_t first = in.Byte();
  const int more = std::countr_one(first);
  const uint64_t rest = in.Little(static_cast<size_t>(more));
  return more == 8 ? rest : rest << (7 - more) | static_cast<uint64_t>(first >> (more + 1));
}

// A version, a size and the id of the last required field come first. Then each field follows its id.
bool ReadTaggedGtid(Cursor& in, GtidEvent& begin) {
  for (int i = 0; i < 3; ++i) ReadSerializedNumber(in);
  for (uint64_t field = 0; field <= 6; ++field) {
    if (ReadSerializedNumber(in) != field) return false;
    if (field == 1) {
      for (int i = 0; i < 16; ++i) begin.gtid.origin += static_cast<char>(ReadSerializedNumber(in));
      continue;
    }
    const uint64_t number = ReadSerializedNumber(in);
    if (field == 2) begin.gtid.number = number >> 1;  // The lowest bit is the sign.
    if (field == 3) begin.gtid.origin += in.Bytes(number);
    if (field == 6) begin.commit_time_us = static_cast<int64_t>(number & kCommitTimeMask);
  }
  return true;
}

}  // namespace

size_t EventSize(std::string_view bytes) { return Cursor(bytes.substr(9)).Little(4); }

Result<Event> ParseEvent(std::string_view bytes, bool& has_checksum) {
  Cursor in(bytes);
  Event event;
  event.time_s = static_cast<uint32_t>(in.Little(4));
  event.type = static_cast<EventType>(in.Byte());
  event.server_id = static_cast<uint32_t>(in.Little(4));
  const uint64_t size = in.Little(4);
  in.Bytes(4);  // This is the offset of the next event in its file.
  event.flags = static_cast<uint16_t>(in.Little(2));
  event.body = in.rest();
  if (!in.ok() || size != bytes.size()) return DamagedEvent(event.type);
  if (event.type == EventType::kFormatDescription) {
    if (event.body.size() <= kChecksumBytes || in.Little(2) != 4) return DamagedEvent(event.type);
    has_checksum = bytes[size - kChecksumBytes - 1] != 0;
  }
  if (!has_checksum) return event;
  if (event.body.size() < kChecksumBytes) return DamagedEvent(event.type);
  event.body.remove_suffix(kChecksumBytes);
  if (crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), size - kChecksumBytes) !=
      Cursor(bytes.substr(size - kChecksumBytes)).Little(kChecksumBytes))
    return DamagedEvent(event.type, "does not match its checksum");
  return event;
}

Result<GtidEvent> ParseGtidEvent(const Event& event) {
  Cursor in(event.body);
  GtidEvent begin;
  begin.commit_time_us = int64_t{event.time_s} * 1'000'000;
  if (event.type == EventType::kMariaDbGtid) {
    begin.gtid.number = in.Little(8);
    begin.gtid.origin = std::to_string(in.Little(4));
    begin.gtid.server_id = event.server_id;
    const uint8_t flags = in.Byte();
    begin.is_standalone = (flags & 1) != 0;
    begin.is_xa_prepare = (flags & 64) != 0;
    // Source: Gtid_log_event in MariaDB 10.8. More flags follow the id of a group commit, and that of an XA transaction.
    constexpr int kHasCommitId = 2, kHasXid = 64 | 128, kStartsOrRollsBackAlter = 2 | 8;
    if ((flags & kHasCommitId) != 0) in.Bytes(8);
    begin.is_uncommitted_alter = (flags & kHasXid) == 0 && !in.empty() && (in.Byte() & kStartsOrRollsBackAlter) != 0;
    if (!in.ok()) return DamagedEvent(event.type);
    return begin;
  }
  if (event.type == EventType::kTaggedGtid) {
    if (!ReadTaggedGtid(in, begin)) return DamagedEvent(event.type);
  } else {
    in.Byte();
    begin.gtid.origin = in.Bytes(16);
    begin.gtid.number = in.Little(8);
    in.Bytes(17);  // This is the logical clock for parallel replicas.
    begin.commit_time_us = static_cast<int64_t>(in.Little(7) & kCommitTimeMask);
  }
  if (!in.ok() || !IsMySqlOrigin(begin.gtid.origin) || begin.gtid.number >= std::numeric_limits<int64_t>::max())
    return DamagedEvent(event.type);
  return begin;
}

Result<QueryEvent> ParseQueryEvent(const Event& event) {
  constexpr uint8_t kOptionsVariable = 0, kSqlModeVariable = 1;
  constexpr uint64_t kOracle = 1 << 9, kMaxDb = 1 << 12, kNoBackslashEscapes = 1 << 20, kEmptyStringIsNull = uint64_t{1} << 32;
  Cursor in(event.body);
  in.Bytes(8);  // These are the thread and the duration.
  const size_t database_bytes = in.Byte();
  in.Bytes(2);  // This is the error, if the statement failed after it had changed something.
  const size_t variable_bytes = in.Little(2);
  if (event.type == EventType::kExecuteLoad) in.Bytes(13);
  Cursor variables(in.Bytes(variable_bytes));
  QueryEvent query;
  query.database = in.Bytes(database_bytes);
  in.Byte();
  if (!in.ok()) return DamagedEvent(event.type);
  // Both servers write these two variables first.
  uint8_t variable = variables.Byte();
  if (variable == kOptionsVariable) {
    variables.Bytes(4);
    variable = variables.Byte();
  }
  const uint64_t mode = variable == kSqlModeVariable ? variables.Little(8) : 0;
  query.has_backslash_escapes = (mode & kNoBackslashEscapes) == 0;
  query.has_other_dialect = (mode & (kOracle | kMaxDb | kEmptyStringIsNull)) != 0;
  if (event.type == EventType::kCompressedQuery) {
    TUSK_ASSIGN(query.statement, InflateEventPart(in.rest()));
  } else {
    query.statement = in.rest();
  }
  return query;
}

bool IsRowsEvent(EventType type) {
  using enum EventType;
  return (type >= kWriteRowsV1 && type <= kDeleteRowsV1) || (type >= kWriteRows && type <= kDeleteRows) ||
         type == kPartialUpdateRows || (type >= kCompressedWriteRowsV1 && type <= kCompressedDeleteRowsV1);
}

Result<RowsEvent> ParseRowsEvent(const Event& event) {
  using enum EventType;
  RowsEvent rows;
  rows.is_compressed = event.type >= kCompressedWriteRowsV1;
  rows.has_full_images = event.type != kPartialUpdateRows;
  const EventType first_of_three = rows.is_compressed         ? kCompressedWriteRowsV1
                                   : event.type >= kWriteRows ? kWriteRows
                                                              : kWriteRowsV1;
  rows.kind = event.type == kPartialUpdateRows
                  ? RowsEvent::Kind::kUpdate
                  : static_cast<RowsEvent::Kind>(static_cast<int>(event.type) - static_cast<int>(first_of_three));
  Cursor in(event.body);
  rows.table_id = in.Little(6);
  const uint64_t flags = in.Little(2);
  rows.ends_statement = (flags & 1) != 0;
  rows.checks_foreign_keys = (flags & 2) == 0;
  // The length of the extra data counts its own two bytes.
  if (first_of_three == kWriteRows) in.Bytes(in.Little(2) - 2);
  rows.columns = in.Packed();
  for (int image = rows.kind == RowsEvent::Kind::kUpdate ? 2 : 1; image > 0; --image) {
    const std::string_view present = in.Bytes(rows.columns / 8 + (rows.columns % 8 > 0 ? 1 : 0));
    if (!in.ok()) return DamagedEvent(event.type);
    for (size_t i = 0; i < rows.columns; ++i) rows.has_full_images = rows.has_full_images && BitAt(present, i);
  }
  rows.images = in.rest();
  return rows;
}

}  // namespace tusk::databases::binlog
