#include "tests/faults/simulation/tables/ingest_client.h"

#include "common/base/try.h"
#include "ingest/write_api/maintenance.h"
#include "sqlgateway/storage/rowlog/packed_row.h"

namespace tusk::sim {

namespace ingest = sql::ingest;

IngestClient::IngestClient(std::shared_ptr<dfs::FileSystem> fs, StoredTables& tables, std::function<void()> promised)
    : tables_(tables),
      run_(tables.run()),
      promised_(std::move(promised)),
      writer_({.folder = StoredTables::FolderOf(kIngestedTable),
               .owner = "simulation",
               .files = std::move(fs),
               .format = tables.format(),
               .segment_bytes = run_.segment_bytes},
              Clock::System()) {}

Status IngestClient::Step() {
  switch (run_.random.Below(6)) {
    case 0: return CommitPendingStream();
    case 1: writer_.SealLog(); [[fallthrough]];
    case 2: return FlushAndTrim();
    default: break;
  }
  for (uint64_t left = 1 + run_.random.Below(8); left > 0; --left) TUSK_TRY(AppendVisibly());
  return OkStatus();
}

Result<ingest::Answer> IngestClient::Ask(const ingest::Request& request) {
  using Reason = ingest::Refusal::Reason;
  constexpr int kTries = 4;
  for (int tries = 1;; ++tries) {
    ingest::Answer answer = writer_.Run(std::span(&request, 1)).front();
    const auto refusal = answer.stream_errors.empty() ? answer.refusal : answer.stream_errors.begin()->second;
    if (!refusal) return answer;
    if (tries > 1 && (refusal->reason == Reason::kOffsetExists || refusal->reason == Reason::kAlreadyCommitted)) return answer;
    // Any other verdict on a stream contradicts what this client was told about it.
    if (refusal->reason != Reason::kNone && refusal->reason != Reason::kTableNotFound)
      run_.history.Break("the row log has forgotten what it acknowledged: " + refusal->message);
    if (tries == kTries) return Unavailable(refusal->message);
  }
}

Result<IngestClient::Stream> IngestClient::CreateStream(sql::rowlog::StreamType type) {
  const sql::rowlog::StreamId id(run_.random() | 1);
  TUSK_ASSIGN(const ingest::Answer answer, Ask(ingest::Create{id, type}));
  return Stream{id, answer.schema};
}

Status IngestClient::Append(const Rows& rows, Stream* stream) {
  sql::rowlog::Packer packer;
  for (const int64_t row : rows) {
    packer.BeginEntry();
    packer.Integer(row);
    packer.EndEntry();
  }
  TUSK_TRY(Ask(ingest::Append{stream->id, stream->end, {packer.Take(), std::ssize(rows)}, stream->schema}).status());
  stream->end += std::ssize(rows);
  return OkStatus();
}

// After a failure the stream's end is unknown, so the next rows go to a new one.
Status IngestClient::AppendVisibly() {
  if (!visible_stream_) {
    TUSK_ASSIGN(visible_stream_, CreateStream(sql::rowlog::StreamType::kCommitted));
  }
  Stream stream = *std::exchange(visible_stream_, std::nullopt);
  // A few frames span packets and blocks.
  const Rows rows = run_.history.NewRows(1 + run_.random.Below(run_.random.OneIn(10) ? 1500 : 3));
  const RowHistory::TransactionNumber number = run_.history.Begin({{kIngestedTable, rows}});
  TUSK_TRY(Append(rows, &stream));
  run_.history.Acknowledge(number);
  visible_stream_ = stream;
  if (run_.random.OneIn(4)) promised_();
  return OkStatus();
}

Status IngestClient::CommitPendingStream() {
  TUSK_ASSIGN(Stream stream, CreateStream(sql::rowlog::StreamType::kPending));
  Rows all;
  for (uint64_t left = 1 + run_.random.Below(3); left > 0; --left) {
    const Rows rows = run_.history.NewRows(2);
    TUSK_TRY(Append(rows, &stream));
    all.insert(all.end(), rows.begin(), rows.end());
    if (run_.random.OneIn(3)) TUSK_TRY(FlushAndTrim());
  }
  TUSK_TRY(Ask(ingest::Finalize{stream.id}).status());
  const RowHistory::TransactionNumber number = run_.history.Begin({{kIngestedTable, all}});
  TUSK_TRY(Ask(ingest::Commit{{stream.id}}).status());
  run_.history.Acknowledge(number);
  promised_();
  return OkStatus();
}

Status IngestClient::FlushAndTrim() {
  const ingest::FlushPlan plan = writer_.PlanFlush();
  TUSK_ASSIGN(const sql::tables::SnapshotPtr table, tables_.CaughtUp(kIngestedTable));
  return ingest::TrimRowLog(tables_.fs(), plan, *table);
}

}  // namespace tusk::sim
