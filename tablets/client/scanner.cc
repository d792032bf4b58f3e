#include <grpcpp/completion_queue.h>

#include "common/base/try.h"
#include "tablets/client/client.h"
#include "tablets/client/row_assembler.h"
#include "tablets/client/server_pool.h"

namespace tusk::tablets {
namespace {

// One ReadRows. It is asynchronous because each step needs a deadline, and the whole call must have none.
class ReadCall {
 public:
  ReadCall(ServerConnection& server, const bt::ReadRowsRequest& request, const Attempts& attempts)
      : attempts_(attempts), reader_(server.data->AsyncReadRows(&context_, request, &queue_, this)) {
    is_open_ = Await();
  }

  ~ReadCall() {
    if (!is_finished_) {
      context_.TryCancel();
      Finish();
    }
    queue_.Shutdown();
    void* tag = nullptr;
    for (bool is_ok = false; queue_.Next(&tag, &is_ok);) continue;
  }

  bool Read(bt::ReadRowsResponse* reply) {
    if (!is_open_) return false;
    reader_->Read(reply, this);
    is_open_ = Await();
    has_replied_ = has_replied_ || is_open_;
    return is_open_;
  }

  grpc::Status Finish() {
    grpc::Status status;
    reader_->Finish(&status, this);
    Await();
    is_finished_ = true;
    // A server aborts a scan whose client has paused for long, or resets its stream, which gRPC calls INTERNAL. A lasting error
    // with that code comes again before the first reply of the next call.
    const bool may_resume = status.error_code() == grpc::ABORTED || (status.error_code() == grpc::INTERNAL && has_replied_);
    return may_resume ? grpc::Status(grpc::UNAVAILABLE, status.error_message()) : status;
  }

 private:
  bool Await() {
    void* tag = nullptr;
    bool is_ok = false;
    if (queue_.AsyncNext(&tag, &is_ok, attempts_.deadline()) == grpc::CompletionQueue::GOT_EVENT) return is_ok;
    context_.TryCancel();
    return queue_.Next(&tag, &is_ok) && is_ok;
  }

  const Attempts& attempts_;
  grpc::CompletionQueue queue_;
  grpc::ClientContext context_;
  const std::unique_ptr<grpc::ClientAsyncReader<bt::ReadRowsResponse>> reader_;
  bool is_open_ = false, has_replied_ = false, is_finished_ = false;
};

class ResumingScanner final : public Scanner {
 public:
  ResumingScanner(std::shared_ptr<ServerPool> servers, const std::string& table, ScanOptions options)
      : servers_(std::move(servers)), table_(FullTableName(table)), attempts_(*servers_), assembler_(std::move(options)) {}

  Result<bool> Next(Row* row) override {
    if (!end_) {
      const Result<bool> found = Assemble(row);
      if (found.ok() && *found) return true;
      end_ = found.status();
      call_.reset();
    }
    TUSK_TRY(*end_);
    return false;
  }

 private:
  Result<bool> Assemble(Row* row) {
    // The time that the caller has spent on the last row does not count.
    for (bool has_progressed = true;;) {
      while (next_chunk_ < reply_.chunks_size()) {
        TUSK_ASSIGN(const bool is_complete, assembler_.Add(reply_.chunks(next_chunk_++), row));
        if (is_complete) return true;
      }
      if (!reply_.last_scanned_row_key().empty()) {
        TUSK_TRY(assembler_.SkipTo(reply_.last_scanned_row_key()));
        has_progressed = true;
      }
      if (std::exchange(has_progressed, false)) attempts_.NoteProgress();
      TUSK_ASSIGN(const bool has_reply, ReadReply());
      if (!has_reply) return false;
    }
  }

  Result<bool> ReadReply() {
    next_chunk_ = 0;
    for (;;) {
      if (!call_) {
        TUSK_ASSIGN(ServerConnection* const server, attempts_.Begin(Retry::kIdempotent));
        bt::ReadRowsRequest request = assembler_.Restart();
        request.set_table_name(table_);
        call_.emplace(*server, request, attempts_);
      }
      if (call_->Read(&reply_)) return true;
      const Status ended = attempts_.End(call_->Finish());
      call_.reset();
      if (ended.code() != Code::kUnavailable) {
        TUSK_TRY(ended);
        TUSK_TRY(assembler_.Finish());
        return false;
      }
      if (assembler_.has_all_rows()) return false;
    }
  }

  const std::shared_ptr<ServerPool> servers_;
  const std::string table_;
  Attempts attempts_;
  RowAssembler assembler_;
  std::optional<ReadCall> call_;
  bt::ReadRowsResponse reply_;
  int next_chunk_ = 0;
  std::optional<Status> end_;
};

}  // namespace

std::unique_ptr<Scanner> Client::Scan(const std::string& table, ScanOptions options) const {
  return std::make_unique<ResumingScanner>(servers_, table, std::move(options));
}

Result<std::optional<Row>> Client::Get(const std::string& table, const std::string& key, const bt::RowFilter& filter) const {
  if (key.empty()) return InvalidArgument("the row key to read is empty; row keys have at least one byte");
  ResumingScanner scanner(servers_, table, {.ranges = {KeyRange::Row(key)}, .filter = filter, .max_rows = 1});
  Row row, none;
  TUSK_ASSIGN(const bool exists, scanner.Next(&row));
  // Reading to the end costs less than cancelling the call.
  TUSK_TRY(scanner.Next(&none));
  return exists ? std::optional(std::move(row)) : std::nullopt;
}

}  // namespace tusk::tablets
