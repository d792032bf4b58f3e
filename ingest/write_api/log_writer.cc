#include "ingest/write_api/log_writer.h"

#include <glog/logging.h>

#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"
#include "sqlgateway/storage/tables/conflict.h"
#include "sqlgateway/storage/tables/keys.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql::ingest {
namespace {

constexpr int kOpenTries = 5;
constexpr std::chrono::hours kOldestSegment{1};  // streams expire when one begins

bool FitsStill(const tables::Metadata& older, const tables::Metadata& newer) {
  return older.id == newer.id && tables::TakesRowsOf(older, newer) && tables::ReadsRowsOf(older, newer);
}

Status CheckIngestible(const tables::Metadata& table) {
  std::string why = warehouse::WhyOnlySqlWrites(table);
  for (const tables::Field& field : table.fields) {
    if (warehouse::UserTypeOf(field)) why = "has the column \"" + field.name + "\" of an enum type or a domain";
  }
  return why.empty() ? OkStatus() : FailedPrecondition("the ingest server cannot add rows to a table that " + why + "; use COPY");
}

}  // namespace

std::vector<Answer> LogWriter::Run(std::span<const Request> group) {
  std::vector<Answer> answers;
  const Status written = Write(group, &answers);
  CHECK(!written.ok() || answers.size() == group.size()) << "each request gets one answer";
  if (written.ok()) return answers;
  if (segment_) LOG(WARNING) << "cannot write the row log of " << options_.folder << ": " << written;
  segment_.reset();
  // The segment may be what is not found, or its writer what has no right: that is no verdict on the request.
  const bool passes = !answers.empty() && written.code() != Code::kNoSpace && written.code() != Code::kQuotaExceeded;
  const Status told = (passes ? Unavailable(written.message()) : written).WithContext("cannot write to " + options_.folder);
  return std::vector<Answer>(group.size(), {.refusal = RefusalOf(told)});
}

Status LogWriter::Write(std::span<const Request> group, std::vector<Answer>* answers) {
  TUSK_TRY(Prepare());
  CHECK(segment_ != nullptr);
  const uint64_t offset = segment_->position();
  CHECK_LE(offset, UINT32_MAX) << "a position in the row log has 32 bits for the offset";
  // The next writer may run on another machine, so the log's times are those of the NameNode's clock.
  const int64_t now_ms =
      segment_->file().modified_ms + std::chrono::floor<std::chrono::milliseconds>(clock_.Now() - begun_).count();
  std::vector<rowlog::Record> records;
  for (const Request& request : group) {
    const auto* const append = std::get_if<Append>(&request);
    Streams::Decision decision;
    if (append != nullptr && append->schema != schema_ && !FitsStill(append->schema->metadata, shape_)) {
      decision.answer.refusal = {Refusal::Kind::kAborted,
                                 "The table was altered or made anew, and the rows were not written; send them again."};
    } else {
      decision = streams_.Decide(request, now_ms);
    }
    if (decision.record) streams_.Apply(records.emplace_back(std::move(*decision.record)), rowlog::PositionOf(number_, offset));
    answers->emplace_back(std::move(decision.answer)).schema = schema_;
  }
  if (records.empty()) return OkStatus();
  TUSK_TRY(rowlog::WriteFrame(*segment_, records));
  written_bytes_ += segment_->position() - offset;
  has_rows_ = true;
  return OkStatus();
}

Status LogWriter::ReadTable() {
  auto latest = tables::Latest(*options_.files, options_.folder, options_.format, table_);
  if (latest.status().code() == Code::kNotFound) return NotFound("there is no such table any more");
  TUSK_TRY(latest.status());
  if (*latest != table_ && (!schema_ || schema_->metadata != (*latest)->metadata)) {
    TUSK_ASSIGN(schema_, options_.describe(**latest));
  }
  table_ = std::move(*latest);
  return OkStatus();
}

bool LogWriter::IsOwnSegment() const {
  const auto marks = rowlog::MarksOf(*table_);
  return segment_ && marks && marks->segment == number_ && shape_.id == table_->metadata.id;
}

// The table is read for each group, after its requests have come: none of them is written to a table that was dropped or altered before it was sent.
Status LogWriter::Prepare() {
  for (int tries = 1;; ++tries) {
    const SchemaPtr before = schema_;
    TUSK_TRY(ReadTable());
    // Rows are acknowledged before they are compared with any other.
    if (const auto keys = tables::EnforcedKeysOf(table_->metadata); !keys.empty()) {
      return FailedPrecondition("the ingest server cannot enforce the table's key \"" + keys.front().name +
                                "\"; load the rows with COPY, or run ALTER TABLE ... SET (enforce_keys = false)");
    }
    TUSK_TRY(CheckIngestible(table_->metadata));
    const bool own = IsOwnSegment();
    if (own && schema_ == before && segment_->position() < options_.segment_bytes && streams_.size() < 3 * Streams::kMaxEnded &&
        clock_.Now() - begun_ < std::min<Duration>(kOldestSegment, options_.stream_expiry))
      return OkStatus();
    const bool closed = own && segment_->Close().ok();
    segment_.reset();
    bool has_log = true;
    Status begun = closed ? OkStatus() : TakeOver(&has_log);
    if (begun.ok()) begun = BeginSegment(has_log);
    const bool raced = begun.code() == Code::kAborted || begun.code() == Code::kNotFound;
    if (!raced) return begun;
    if (tries == kOpenTries) return Unavailable(begun.message());
  }
}

Status LogWriter::TakeOver(bool* has_log) {
  dfs::FileSystem& files = *options_.files;
  TUSK_TRY(tables::CheckWritable(table_->protocol, table_->metadata, {.adds = true}));
  streams_ = Streams(options_.max_streams);
  shape_ = table_->metadata;
  const auto marks = rowlog::MarksOf(*table_);
  number_ = marks ? marks->segment : rowlog::kNoSegment;
  *has_log = marks.has_value();
  if (!marks) {
    // One by one: the folder of a table that has just been dropped stays away.
    for (const std::string& folder : {log().substr(0, log().rfind('/')), log()}) {
      if (const Status made = files.Mkdirs(folder, false); made.code() != Code::kAlreadyExists) TUSK_TRY(made);
    }
    return OkStatus();
  }
  TUSK_ASSIGN(const bool has_folder, files.Exists(log()));
  if (!has_folder) {
    // Said first, for readers would take a new folder for one that lacks its segments.
    TUSK_TRY(CommitMarks({{rowlog::kSegmentMark, rowlog::kNoSegment}}));
    return Aborted("its row log was deleted");
  }

  TUSK_TRY(rowlog::Fence(files, log(), number_));
  TUSK_ASSIGN(shape_, rowlog::ShapeOf(files, log(), number_));
  rowlog::FrameReader reader(files, log());
  reader.Seek(rowlog::PositionOf(number_, 0));
  while (true) {
    TUSK_ASSIGN(const auto frame, reader.Next(rowlog::PositionOf(number_, UINT32_MAX)));
    if (!frame) return OkStatus();
    for (const rowlog::Record& record : frame->records) streams_.Apply(record, frame->position);
  }
}

Status LogWriter::BeginSegment(bool has_log) {
  CHECK(segment_ == nullptr) << "a row log has only one open segment";
  dfs::FileSystem& files = *options_.files;
  if (!FitsStill(shape_, table_->metadata)) streams_.ForgetHiddenRows();
  shape_ = table_->metadata;
  if (schema_->keeps_dead_letters)
    TUSK_TRY(rowlog::OpenDeadLetters(files, options_.folder, shape_.id, options_.owner, options_.format).status());

  // One that is there has no rows unless its writer has committed, and then this one will not.
  Result<std::unique_ptr<dfs::OutputStream>> file = AlreadyExists("");
  while (file.status().code() == Code::kAlreadyExists || file.status().code() == Code::kLeaseConflict)
    file = files.Create(rowlog::SegmentPath(log(), ++number_), {.create_parents = false, .bytes_follow = true, .durable = true});
  TUSK_TRY(file.status());
  begun_ = clock_.Now();
  // Both clocks must agree that a stream has expired, as in dfs/client/expiry_time.h.
  streams_.ForgetUnusedSince(std::min(clock_.WallMillis(), (*file)->file().modified_ms) - options_.stream_expiry.count());
  std::string line;
  tables::AppendLine(shape_, &line);
  TUSK_TRY(rowlog::WriteFrame(**file, std::vector<rowlog::Record>{rowlog::Shape{line}}));
  if (streams_.size() > 0) TUSK_TRY(rowlog::WriteFrame(**file, streams_.All()));

  std::vector<tables::Transaction> marks{{rowlog::kSegmentMark, number_}};
  if (!has_log) marks.push_back({rowlog::kFlushedMark, rowlog::PositionOf(number_, (*file)->position())});
  TUSK_TRY(CommitMarks(std::move(marks)));
  segment_ = std::move(*file);
  has_rows_ = false;
  ++written_bytes_;  // what earlier segments have is to be flushed
  return OkStatus();
}

Status LogWriter::CommitMarks(std::vector<tables::Transaction> marks) {
  const tables::Change change{.folder = options_.folder,
                              .base = table_,
                              .added = {},
                              .removed = {},
                              .operation = "BEGIN INGEST",
                              .transactions = std::move(marks)};
  return tables::Commit(*options_.files, {change}, std::to_string(SecureRandom64()), options_.owner, options_.format).status();
}

const FlushPlan& LogWriter::PlanFlush() {
  if (segment_) plan_ = {options_.folder, shape_.id, rowlog::PositionOf(number_, segment_->position()), streams_.HiddenRows()};
  return plan_;
}

// What fails here is left to the next writer, who takes the segment over.
void LogWriter::SealLog() {
  PlanFlush();
  if (has_rows_ && ReadTable().ok() && IsOwnSegment() && segment_->Close().ok()) {
    segment_.reset();
    if (BeginSegment(true).ok()) PlanFlush();
  }
  if (segment_) (void)segment_->Close();
  segment_.reset();
  streams_ = Streams(options_.max_streams);
}

}  // namespace tusk::sql::ingest
