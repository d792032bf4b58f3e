#include "ingest/collect/table_delivery.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/encoding.h"
#include "ingest/collect/csv_values.h"
#include "ingest/collect/record_splitter.h"

namespace tusk::collect {
namespace {

constexpr std::string_view kPlaceFile = "stream", kRefusedFile = "refused.jsonl", kOlderRefusedFile = "refused.1.jsonl";
constexpr uint64_t kStepBytes = 8 << 20;  // more than the longest record, even if JSON has escaped all its bytes

std::string_view LineAsRow(std::string_view line, std::string* room) {
  *room = R"({"line":)";
  IsUtf8(line) ? AppendQuotedJson(line, room) : AppendQuotedJson(text::RepairUtf8(line), room);
  return *room += '}';
}

}  // namespace

Result<bool> TableDelivery::Step(const Segment& oldest) {
  auto sent = Send(oldest);
  if (sent.ok()) return sent;
  writer_.reset();
  place_.reset();  // a store that has failed may have happened
  const Status why = sent.status().code() == Code::kNotFound ? InvalidArgument(sent.status().message()) : sent.status();
  return why.WithContext("cannot send to the table " + flow_.table);
}

Result<bool> TableDelivery::Send(const Segment& segment) {
  if (!place_) TUSK_TRY(Recall());
  if (place_->segment != segment.target) {
    TUSK_TRY(CheckLastStream());
    place_ = {.segment = segment.target, .refused_bytes = place_->refused_bytes};
  }
  if (place_->byte < segment.bytes) {
    const bool was_open = writer_ != nullptr;
    if (!was_open) TUSK_TRY(OpenStream());
    const Status sent = SendLines(segment);
    if (was_open && (sent.code() == Code::kNotFound || sent.code() == Code::kFailedPrecondition)) {
      writer_.reset();
      return true;  // OpenStream finds out what has become of it
    }
    TUSK_TRY(sent);
    return true;
  }
  if (!segment.sealed) return false;
  writer_.reset();
  // It then counts no more against ingest.max_streams.
  if (const Status ended = client_.Finalize(place_->stream).status(); ended.code() != Code::kNotFound) TUSK_TRY(ended);
  TUSK_TRY(spool_.Drop(segment));
  return true;
}

void TableDelivery::WarnOfLostRows(int64_t rows) const {
  warn_(NotFound("the table " + flow_.table + " lacks the last " + std::to_string(rows) +
                 " records that were delivered, as after a restore from a backup; load those records again"));
}

// The stream of a segment is finalized before the next segment is sent.
Status TableDelivery::CheckLastStream() const {
  if (place_->stream.empty()) return OkStatus();
  const auto stream = client_.GetStream(place_->stream);
  if (IsRetryable(stream.status().code())) return stream.status();
  if (stream.ok() && stream->rows < place_->offset) WarnOfLostRows(place_->offset - stream->rows);
  // This is usual after a long pause, so it does not change the exit code.
  LOG_IF(WARNING, stream.status().code() == Code::kNotFound)
      << "the last stream into " << flow_.table
      << " has expired, or its table was dropped or restored; after a restore, load the records since the backup again";
  return OkStatus();
}

Status TableDelivery::Recall() {
  // As for `state`: a rename that was not synced must not be built on.
  TUSK_TRY(spool_.disk().SyncDirectory(spool_.folder()));
  const auto bytes = storage::ReadFile(spool_.disk(), PathOf(kPlaceFile));
  if (bytes.status().code() == Code::kNotFound) {
    TUSK_ASSIGN(const uint64_t refused_bytes, RefusedBytesOnDisk());
    place_ = TableProgress{.refused_bytes = refused_bytes};
    return OkStatus();
  }
  TUSK_TRY(bytes.status());
  auto place = DecodeTableProgress(*bytes);
  if (!place.ok()) {
    return InvalidArgument(PathOf(kPlaceFile) + " is damaged: " + place.status().message() +
                           "; remove it, which sends the oldest piece of the spool once more");
  }
  // What lies behind was not noted, and is refused again or fits by now.
  TUSK_ASSIGN(const uint64_t refused_bytes, RefusedBytesOnDisk());
  if (refused_bytes > place->refused_bytes) {
    TUSK_ASSIGN(const auto file, spool_.disk().Open(PathOf(kRefusedFile), storage::OpenMode::kReadWrite));
    TUSK_TRY(file->Truncate(place->refused_bytes));
  }
  place_ = std::move(*place);
  return OkStatus();
}

Status TableDelivery::OpenStream() {
  TUSK_ASSIGN(const std::string table_path, sql::PathOfTable(flow_.table));
  const bool is_of_table = place_->stream.starts_with(table_path + "/");
  auto stream = place_->stream.empty() ? Result<sql::WriteStream>(sql::WriteStream()) : client_.GetStream(place_->stream);
  const bool is_gone =
      stream.status().code() == Code::kNotFound || (!is_of_table && stream.status().code() == Code::kPermissionDenied);
  if (!is_gone) TUSK_TRY(stream.status());
  if (is_gone || !is_of_table || stream->is_finalized || stream->rows < place_->offset) {
    TableProgress next = *place_;
    if (is_gone) {
      next.offset = std::min<int64_t>(next.offset, 0);
    } else if (!next.stream.empty()) {
      TUSK_ASSIGN(const int64_t rows, client_.Finalize(next.stream));
      if (next.offset > rows) WarnOfLostRows(next.offset - rows);
      next.offset = std::min<int64_t>(next.offset - rows, 0);
    }
    TUSK_ASSIGN(stream, client_.CreateStream(flow_.table, sql::WriteStream::Type::kCommitted));
    next.stream = stream->name;
    if (const Status stored = Store(std::move(next)); !stored.ok()) {
      (void)client_.Finalize(stream->name);  // or each try on a full disk would take one of the table's streams for days
      return stored;
    }
    if (is_gone) {
      warn_(NotFound("the stream into " + flow_.table + " has expired, or its table was dropped; a new one goes on at byte " +
                     std::to_string(place_->byte) +
                     " of the oldest piece, and records that were on their way then may be there twice"));
    }
  }
  columns_ = stream->columns;
  stored_rows_ = stream->rows;
  has_unparsed_column_ = std::ranges::count(stream->columns, "unparsed", &sql::StreamColumn::name) > 0;
  const auto keep = [this](const std::vector<sql::RowError>& errors) { return Keep(errors); };
  TUSK_ASSIGN(writer_, client_.WriteJson(place_->stream, {.from = place_->offset, .on_refused = keep}));
  return OkStatus();
}

Status TableDelivery::SendLines(const Segment& segment) {
  CHECK_EQ(place_->segment, segment.target) << "the position in one piece would be applied to another";
  const uint64_t begin = place_->byte;
  CHECK_LT(begin, segment.bytes);
  CHECK(writer_ != nullptr);
  TUSK_ASSIGN(const auto file, spool_.OpenSegment(segment));
  lines_.resize(std::min(kStepBytes, segment.bytes - begin));
  TUSK_TRY(storage::ReadExactly(*file, begin, std::as_writable_bytes(std::span(lines_))));
  const bool is_json = !segment.target.ends_with(kLinesExtension);
  std::map<uint64_t, std::string> respelled;
  if (is_json) {
    TUSK_ASSIGN(respelled, RespellCsvLines());
  }
  std::string room;
  size_t at = 0;
  for (size_t end; (end = lines_.find('\n', at)) != std::string::npos; at = end + 1) {
    if (place_->refused.contains(begin + at)) continue;
    const auto csv_row = respelled.find(begin + at);
    const std::string_view line = csv_row != respelled.end() ? csv_row->second : std::string_view(lines_).substr(at, end - at);
    // Without its only fields it would be a row of NULLs, and gone.
    const bool needs_fields = !is_json || (!has_unparsed_column_ && line.starts_with(R"({"unparsed":)"));
    writer_->IgnoreUnknownFields(flow_.ignore_unknown_fields && !needs_fields);
    TUSK_TRY(writer_->Add(is_json ? line : LineAsRow(line, &room), begin + at));
  }
  if (at == 0) return Corruption(file->path() + " has a line without end at byte " + std::to_string(begin));
  TUSK_TRY(writer_->Flush());
  sent_bytes_ += at;
  place_->byte += at;
  place_->offset = writer_->next_offset();
  place_->refused.erase(place_->refused.begin(), place_->refused.lower_bound(place_->byte));
  // The older note holds, too, as long as the stream does; and on a full disk it is sending that makes room.
  const Status stored = Store(*place_);
  return stored.code() == Code::kNoSpace ? OkStatus() : stored;
}

Result<std::map<uint64_t, std::string>> TableDelivery::RespellCsvLines() {
  std::map<uint64_t, std::string> rows;
  std::vector<sql::RowError> errors;
  int64_t row_offset = place_->offset;
  for (size_t at = 0, end; (end = lines_.find('\n', at)) != std::string::npos; at = end + 1) {
    const std::string_view line = std::string_view(lines_).substr(at, end - at);
    const uint64_t offset = place_->byte + at;
    if (place_->refused.contains(offset)) continue;
    // If the settings have changed since a row was stored, refusing it now would let a later row take its offset, and be skipped.
    const bool is_stored = row_offset++ < stored_rows_;
    if (!line.ends_with(kCsvRowMark) && !line.ends_with(kSemicolonRowMark)) continue;
    auto row = RespellCsvRecord(line, columns_, flow_.spelling);
    if (row.ok()) {
      rows.emplace_hint(rows.end(), offset, std::move(*row));
    } else if (!is_stored) {
      errors.push_back({offset, row.status().message(), std::string(line.substr(0, line.size() - 1))});
    }
  }
  if (!errors.empty()) TUSK_TRY(Keep(errors));
  return rows;
}

Status TableDelivery::Keep(const std::vector<sql::RowError>& errors) {
  storage::Disk& disk = spool_.disk();
  TUSK_ASSIGN(uint64_t bytes, RefusedBytesOnDisk());
  if (bytes >= flow_.spool_bytes) {
    TUSK_TRY(disk.Rename(PathOf(kRefusedFile), PathOf(kOlderRefusedFile)));
    warn_(ResourceExhausted(PathOf(kRefusedFile) + " has reached spool_bytes, and has taken the place of " +
                            std::string(kOlderRefusedFile)));
    bytes = 0;
  }
  TableProgress next = *place_;
  if (std::exchange(next.refused_bytes, bytes) != bytes) TUSK_TRY(Store(next));  // also if the user has taken it away
  std::string rows;
  for (const sql::RowError& error : errors) {
    rows.append(error.row).append("\n");
    next.refused.insert(error.tag);
  }
  TUSK_ASSIGN(const auto file, disk.Open(PathOf(kRefusedFile), storage::OpenMode::kCreate));
  TUSK_TRY(file->WriteAt(bytes, std::as_bytes(std::span(rows))));
  TUSK_TRY(file->Sync());
  if (bytes == 0) TUSK_TRY(disk.SyncDirectory(spool_.folder()));
  next.refused_bytes += rows.size();
  TUSK_TRY(Store(std::move(next)));
  refused_ += errors.size();
  // What follows the semicolon is of one row, and would make each complaint news for the log.
  const std::string& why = errors[0].message;
  warn_(InvalidArgument("records that do not fit into " + flow_.table + " are kept in " + PathOf(kRefusedFile) + ": " +
                        why.substr(0, why.find("; the row has"))));
  return OkStatus();
}

Result<uint64_t> TableDelivery::RefusedBytesOnDisk() const {
  const auto file = spool_.disk().Stat(PathOf(kRefusedFile));
  if (file.status().code() == Code::kNotFound) return uint64_t{0};
  TUSK_TRY(file.status());
  return file->size;
}

Status TableDelivery::Store(TableProgress next) {
  TUSK_TRY(storage::WriteFileAtomically(spool_.disk(), PathOf(kPlaceFile), EncodeTableProgress(next)));
  place_ = std::move(next);
  return OkStatus();
}

}  // namespace tusk::collect
