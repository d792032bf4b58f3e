#include "tablets/model/change_stream.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/base/try.h"
#include "common/text/hex.h"
#include "tablets/model/key_range.h"
#include "tablets/model/limits.h"

namespace tusk::tablets {
namespace {

constexpr int64_t kDaySeconds = 86'400, kMicrosPerSecond = 1'000'000;
// A reader that begins at the oldest change has this long to get ahead of the retention. Deleting waits as long again.
constexpr int64_t kRetentionGraceMicros = 1800 * kMicrosPerSecond;

Result<int64_t> RetentionMicros(const google::protobuf::Duration& period) {
  const std::pair given(period.seconds(), period.nanos() / 1000);
  if (given < std::pair(kDaySeconds, 0) || given > std::pair(7 * kDaySeconds, 0) || period.nanos() < 0 ||
      given.second >= kMicrosPerSecond) {
    return InvalidArgument("the retention_period of the change stream is " + std::to_string(period.seconds()) +
                           " seconds; give 1 to 7 days");
  }
  return given.first * kMicrosPerSecond + given.second;
}

template <class Number>
bool ParseTokenNumber(std::string_view text, int base, Number* number) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), *number, base);
  return error == std::errc() && end == text.data() + text.size();
}

auto OrderOf(const wire::ChangeRecord& record) {
  return std::pair<int64_t, std::string_view>(record.time_us(), record.row_key());
}
auto OrderOf(const wire::ChangePosition& position) {
  return std::pair<int64_t, std::string_view>(position.time_us(), position.row());
}

}  // namespace

int64_t WallMicros(const Clock& clock) {
  if (&clock != &Clock::System()) return clock.WallMillis() * 1000;
  return std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
}

Status SetChangeStream(const admin::ChangeStreamConfig& config, uint64_t new_stream, int64_t now_us, wire::TableRecord* record) {
  TUSK_ASSIGN(const int64_t retention_us, RetentionMicros(config.retention_period()));
  // A longer retention does not bring back what has expired.
  const int64_t first_us = OldestChangeMicros(*record, now_us);
  if (!record->has_change_stream()) record->mutable_change_stream()->set_id(new_stream);
  record->mutable_change_stream()->set_first_us(first_us);
  record->mutable_change_stream()->set_retention_us(retention_us);
  return OkStatus();
}

Result<wire::TableRecord> UpdateTableRecord(wire::TableRecord record, const admin::Table& update,
                                            const google::protobuf::FieldMask& mask, uint64_t new_stream, int64_t now_us) {
  if (mask.paths().empty()) return InvalidArgument("update_mask is empty; name change_stream_config or deletion_protection");
  for (const std::string& path : mask.paths()) {
    if (path == "deletion_protection") {
      record.set_has_deletion_protection(update.deletion_protection());
    } else if (path == "change_stream_config" && !update.has_change_stream_config()) {
      record.clear_change_stream();
    } else if (path == "change_stream_config" || path == "change_stream_config.retention_period") {
      TUSK_TRY(SetChangeStream(update.change_stream_config(), new_stream, now_us, &record));
    } else {
      const bool is_field = admin::Table::descriptor()->FindFieldByName(path.substr(0, path.find('.'))) != nullptr;
      return Status(is_field ? Code::kUnimplemented : Code::kInvalidArgument,
                    "update_mask names " + QuoteKey(path) + ", but only change_stream_config and deletion_protection can change");
    }
  }
  return record;
}

void DescribeTableOptions(const wire::TableRecord& record, admin::Table* table) {
  table->set_deletion_protection(record.has_deletion_protection());
  if (!record.has_change_stream()) return;
  google::protobuf::Duration& period = *table->mutable_change_stream_config()->mutable_retention_period();
  period.set_seconds(record.change_stream().retention_us() / kMicrosPerSecond);
  period.set_nanos(static_cast<int32_t>(record.change_stream().retention_us() % kMicrosPerSecond * 1000));
}

Status CheckHasChangeStream(const wire::TableRecord& table) {
  if (table.has_change_stream()) return OkStatus();
  return FailedPrecondition("table " + table.name() + " has no change stream; set its change_stream_config with UpdateTable");
}

int64_t OldestChangeMicros(const wire::TableRecord& table, int64_t now_us) {
  if (!table.has_change_stream()) return now_us;
  return std::max(table.change_stream().first_us(), now_us - table.change_stream().retention_us());
}

Status CheckChangesAreKept(const wire::TableRecord& table, const wire::ChangePosition& from, int64_t now_us) {
  TUSK_TRY(CheckHasChangeStream(table));
  if (from.stream() != table.change_stream().id()) {
    return FailedPrecondition("the position is not in the present change stream of table " + table.name() +
                              ", which may have been disabled or created again since; read the table, and start anew");
  }
  if (from.time_us() >= OldestChangeMicros(table, now_us) - kRetentionGraceMicros) return OkStatus();
  return FailedPrecondition("the position is older than the retention of the change stream of table " + table.name() +
                            ", so changes may be lost; read the table, and start anew");
}

int64_t ChangesExpireBefore(const wire::TableRecord& table, int64_t now_us) {
  return OldestChangeMicros(table, now_us) - 2 * kRetentionGraceMicros;
}

wire::ChangePosition PositionAt(uint64_t stream, int64_t time_us, std::string row) {
  wire::ChangePosition position;
  position.set_stream(stream);
  position.set_time_us(time_us);
  position.set_row(std::move(row));
  return position;
}

wire::ChangePosition PositionAfter(uint64_t stream, const wire::ChangeRecord& record) {
  return PositionAt(stream, record.time_us(), record.row_key() + '\0');
}

bool IsBefore(const wire::ChangePosition& a, const wire::ChangePosition& b) { return OrderOf(a) < OrderOf(b); }

std::string ToToken(const wire::ChangePosition& position) {
  std::string token = std::to_string(position.stream()) + "." + std::to_string(position.time_us()) + ".";
  text::AppendHex(position.row(), &token);
  return token;
}

Result<wire::ChangePosition> ParseToken(std::string_view token) {
  const size_t first_dot = token.find('.'), last_dot = token.rfind('.');
  const std::string_view hex = token.substr(last_dot + 1);
  uint64_t stream = 0;
  int64_t time_us = 0;
  bool is_valid = first_dot < last_dot && hex.size() % 2 == 0 && hex.size() / 2 <= kMaxRowKeyBytes + 1 &&
                  ParseTokenNumber(token.substr(0, first_dot), 10, &stream) &&
                  ParseTokenNumber(token.substr(first_dot + 1, last_dot - first_dot - 1), 10, &time_us) && time_us >= 0;
  std::string row;
  for (size_t at = 0; is_valid && at < hex.size(); at += 2) {
    uint8_t byte = 0;
    is_valid = ParseTokenNumber(hex.substr(at, 2), 16, &byte);
    row += static_cast<char>(byte);
  }
  if (!is_valid) return InvalidArgument(QuoteKey(token) + " is no token of a change stream; pass one on as it was received");
  return PositionAt(stream, time_us, std::move(row));
}

void MergeChangePages(wire::ChangePage page, size_t max_bytes, wire::ChangePage* all) {
  if (!all->has_next()) return all->Swap(&page);
  all->set_newest_us(std::max(all->newest_us(), page.newest_us()));
  if (IsBefore(page.next(), all->next())) *all->mutable_next() = page.next();
  Repeated<wire::ChangeRecord>& records = *all->mutable_records();
  const int before = records.size();
  for (wire::ChangeRecord& record : *page.mutable_records()) records.Add(std::move(record));
  std::inplace_merge(records.pointer_begin(), records.pointer_begin() + before, records.pointer_end(),
                     [](const wire::ChangeRecord* a, const wire::ChangeRecord* b) { return OrderOf(*a) < OrderOf(*b); });
  int kept = 0;
  for (size_t bytes = 0; kept < records.size() && OrderOf(records[kept]) < OrderOf(all->next()); ++kept) {
    bytes += records[kept].ByteSizeLong();
    if (bytes >= max_bytes) *all->mutable_next() = PositionAfter(all->next().stream(), records[kept]);
  }
  records.DeleteSubrange(kept, records.size() - kept);
}

}  // namespace tusk::tablets
