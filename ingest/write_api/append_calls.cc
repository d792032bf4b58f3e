#include "ingest/write_api/append_calls.h"

#include <glog/logging.h>

#include <boost/asio/post.hpp>
#include <deque>

#include "common/base/try.h"
#include "common/base/units.h"
#include "ingest/write_api/connection.h"

namespace tusk::sql::ingest {
namespace {

constexpr uint64_t kMaxKeptBytes = 64 * kMiB;  // by a thread's message, each of whose strings stays as large as it ever was
constexpr size_t kMaxUnanswered = 1000, kMaxBytesPackedOnLoop = 64 << 10;
constexpr uint64_t kMaxUnansweredBytes = 32 * kMiB;

// Returns the request if it has to wait for the DFS or the engine.
std::unique_ptr<api::AppendRowsRequest> TryTakeRequest(Connection& connection, const std::string& bytes,
                                                       const Connection::Reply& reply) {
  // Each row is a string, and allocating them would take longer than packing them.
  thread_local api::AppendRowsRequest request;
  thread_local uint64_t parsed_bytes = 0;
  std::unique_ptr<api::AppendRowsRequest> waiting;
  if (!request.ParseFromString(bytes)) {
    const Refusal refusal{.message = "The bytes are no AppendRowsRequest."};
    api::AppendRowsResponse response;
    *response.mutable_error() = ToMessage(refusal, "");
    reply(std::move(response), refusal);
  } else if (!connection.TryTakeWithoutBlocking(request, bytes.size(), reply)) {
    waiting = std::make_unique<api::AppendRowsRequest>(std::move(request));
  }
  parsed_bytes += bytes.size();
  if (parsed_bytes > kMaxKeptBytes) {
    parsed_bytes = 0;
    request = api::AppendRowsRequest();
  }
  return waiting;
}

}  // namespace

class AppendCalls::Call {
 public:
  Call(AppendCalls& calls, serve::GrpcCall& call, const std::string& user)
      : calls_(calls), call_(call), connection_(calls.tables_, user), answered_(call.link().loop) {}

  Task<grpc::Status> Run() {
    while (!status_) {
      const Status taken = co_await TakeNext();
      if (!taken.ok() && !status_) status_ = serve::ToGrpc(taken);
    }
    // The tables have pointers to the slots.
    while (!slots_.empty()) co_await answered_.WaitUntil(TimePoint::max());
    co_return *status_;
  }

 private:
  struct Slot {
    uint64_t bytes = 0;
    TimePoint arrived{};
    std::string response{};
    std::optional<grpc::Status> ends{};  // the call, instead
    bool is_answered = false;
  };

  void End(Refusal::Kind kind, std::string message) { status_ = ToGrpc({kind, std::move(message)}, ""); }

  Task<Status> TakeNext() {
    while (slots_.size() >= kMaxUnanswered || unanswered_bytes_ >= kMaxUnansweredBytes)
      co_await answered_.WaitUntil(TimePoint::max());
    TUSK_CO_TRY(co_await call_.AwaitRoom());
    std::string bytes;
    // Each answer that is sent begins this time again.
    const Result<bool> read = co_await call_.Read(&bytes, calls_.idle_timeout_);
    if (status_) co_return OkStatus();
    if (read.status().code() == Code::kDeadlineExceeded) {
      // After these words Java's library connects again without counting a failure.
      if (slots_.empty())
        End(Refusal::Kind::kAborted,
            "Closing the stream because it has been inactive for " + FormatDuration(calls_.idle_timeout_) + ".");
      co_return OkStatus();
    }
    if (read.status().code() == Code::kUnavailable) End(Refusal::Kind::kUnavailable, "The server is stopping; connect again.");
    TUSK_CO_TRY(read.status());
    const std::optional<Refusal> revoked = calls_.service_.RefusalIfRevoked(call_);
    if (revoked) status_ = ToGrpc(*revoked, "");
    if (!*read) status_ = grpc::Status::OK;
    if (!status_) co_await Take(&bytes);
    co_return OkStatus();
  }

  Task<void> Take(const std::string* bytes) {
    const Connection::Reply reply = AddSlot(bytes->size());
    std::unique_ptr<api::AppendRowsRequest> waiting;
    const auto pack = [&] {
      waiting = TryTakeRequest(connection_, *bytes, reply);
      return OkStatus();
    };
    const auto wait = [&] {
      connection_.Take(*waiting, bytes->size(), reply);
      return OkStatus();
    };
    Status ran;
    if (bytes->size() <= kMaxBytesPackedOnLoop) {
      ran = pack();
    } else {
      ran = co_await calls_.packing_pool_.Run(pack);
    }
    if (waiting != nullptr) ran = co_await calls_.blocking_pool_.Run(wait);
    CHECK(ran.ok()) << "the pools outlast the calls, and have room for a job of each";
  }

  Connection::Reply AddSlot(size_t bytes) {
    Slot* const slot = &slots_.emplace_back(Slot{bytes, Clock::System().Now()});
    unanswered_bytes_ += bytes;
    return [this, slot](const api::AppendRowsResponse& response, const std::optional<Refusal>& refusal) {
      if (refusal) calls_.metrics_.Refused(refusal->kind);
      calls_.metrics_.append_seconds.Observe(std::chrono::duration<double>(Clock::System().Now() - slot->arrived).count());
      slot->response = response.SerializeAsString();
      if (refusal && refusal->ends_connection()) slot->ends = ToGrpc(*refusal, response.write_stream());
      asio::post(call_.link().loop, [this, slot] { OnAnswer(*slot); });
    };
  }

  void OnAnswer(Slot& answered) {
    answered.is_answered = true;
    answered.bytes += answered.response.size();
    unanswered_bytes_ += answered.response.size();
    for (; !slots_.empty() && slots_.front().is_answered; slots_.pop_front()) {
      const Slot& slot = slots_.front();
      unanswered_bytes_ -= slot.bytes;
      if (slot.ends && !has_given_up_) {
        has_given_up_ = true;
        status_ = slot.ends;
        call_.StopReading();
      }
      if (!has_given_up_) call_.Send(slot.response);
    }
    answered_.NotifyAll();
  }

  AppendCalls& calls_;
  serve::GrpcCall& call_;
  Connection connection_;
  Wakeup answered_;
  std::deque<Slot> slots_;  // requests whose answers are not sent
  uint64_t unanswered_bytes_ = 0;
  bool has_given_up_ = false;
  std::optional<grpc::Status> status_;  // with which it ends, behind the answers
};

Task<grpc::Status> AppendCalls::Serve(serve::GrpcCall* call) {
  auto user = service_.UserOf(*call);
  const std::optional<SharedPlaces::Place> place = places_.TryTake(call->user());
  if (!place)
    user = Refusal{
        Refusal::Kind::kResourceExhausted,
        "The server has as many connections as ingest.max_connections allows for this user; let one serve several tables.",
        {},
        std::chrono::seconds(1)};
  if (const auto* refusal = std::get_if<Refusal>(&user)) {
    metrics_.Refused(refusal->kind);
    co_return ToGrpc(*refusal, "");
  }
  metrics_.connections.Increment();
  Call running(*this, *call, std::get<0>(user));
  grpc::Status status = co_await running.Run();
  metrics_.connections.Decrement();
  co_return status;
}

}  // namespace tusk::sql::ingest
