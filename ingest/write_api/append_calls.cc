#include "ingest/write_api/append_calls.h"

#include <deque>

#include "common/base/units.h"
#include "ingest/write_api/connection.h"

namespace tusk::sql::ingest {
namespace {

constexpr uint64_t kMaxKeptBytes = 64 * kMiB;  // by a thread's message, each of whose strings stays as large as it ever was
constexpr size_t kMaxUnanswered = 1000;
constexpr uint64_t kMaxUnansweredBytes = 32 * kMiB;

// What the queue gives back for an operation.
struct Event {
  std::function<void(bool ok)> then;
};

}  // namespace

// Lives as long as an operation or an answer is on its way.
class AppendCalls::Call : public std::enable_shared_from_this<Call> {
 public:
  explicit Call(AppendCalls& calls) : calls_(calls) {}
  ~Call() {
    if (connection_) calls_.metrics_.connections.Decrement();
    connection_.reset();
    const std::lock_guard lock(calls_.mutex_);
    calls_.calls_.erase(this);
    calls_.ended_.notify_all();
  }

  void Listen() {
    calls_.service_.RequestAppendRows(&context_, &stream_, &calls_.queue_, &calls_.queue_, Then(&read_, &Call::OnBegun));
  }

  // Reads no more. One that has not moved since is given up: its client reads nothing.
  void End(const Refusal& why, TimePoint if_still_since) {
    const std::lock_guard lock(mutex_);
    const bool waits_for_table = !slots_.empty() && !writing_;
    if (!connection_ || moved_ > if_still_since || (waits_for_table && if_still_since != TimePoint::max())) return;
    if (writing_ && if_still_since != TimePoint::max()) context_.TryCancel();
    if (!status_) status_ = ToGrpc(why, "");
    Advance();
  }

 private:
  struct Slot {
    uint64_t bytes = 0;
    TimePoint arrived{};
    std::optional<grpc::ByteBuffer> response{};
    std::optional<grpc::Status> ends{};  // the call, instead
  };

  void* Then(Event* event, void (Call::*handle)(bool)) {
    event->then = [self = shared_from_this(), handle](bool ok) { (*self.*handle)(ok); };
    return event;
  }

  void OnBegun(bool ok) {
    if (!ok) return;
    calls_.Listen();
    auto user = calls_.service_.UserOf(context_);
    if (calls_.metrics_.connections.Value() >= static_cast<double>(calls_.max_calls_))
      user = Refusal{Refusal::Kind::kResourceExhausted,
                     "The server has as many connections as ingest.max_connections allows; let one serve several tables.",
                     {},
                     std::chrono::seconds(1)};
    const std::lock_guard lock(mutex_);
    moved_ = Clock::System().Now();
    if (const auto* refusal = std::get_if<Refusal>(&user)) {
      calls_.metrics_.Refused(refusal->kind);
      status_ = ToGrpc(*refusal, "");
    } else {
      connection_.emplace(calls_.tables_, std::get<0>(user));
      calls_.metrics_.connections.Increment();
    }
    Advance();
  }

  void OnRead(bool ok) {
    const auto slot = std::make_shared<Slot>(Slot{ok ? read_bytes_.Length() : 0, Clock::System().Now()});
    const auto revoked = ok ? calls_.service_.RefusalIfRevoked(context_) : std::nullopt;
    if (const std::lock_guard lock(mutex_); !ok || revoked || status_) {
      if (!status_) status_ = revoked ? ToGrpc(*revoked, "") : grpc::Status::OK;
      return Advance();
    } else {
      slots_.push_back(slot);
      unanswered_bytes_ += slot->bytes;
      moved_ = slot->arrived;
    }
    const Connection::Reply reply = [self = shared_from_this(), slot](api::AppendRowsResponse response,
                                                                      const std::optional<Refusal>& refusal) {
      self->OnAnswer(*slot, response, refusal);
    };
    // Each row is a string, and allocating them would take longer than packing them.
    thread_local api::AppendRowsRequest request;
    if (!grpc::SerializationTraits<api::AppendRowsRequest>::Deserialize(&read_bytes_, &request).ok()) {
      const Refusal refusal{.message = "The bytes are no AppendRowsRequest."};
      api::AppendRowsResponse response;
      *response.mutable_error() = ToMessage(refusal, "");
      reply(std::move(response), refusal);
      return OnTaken();
    }
    const bool taken = connection_->TryTakeWithoutBlocking(request, slot->bytes, reply);
    if (!taken) waiting_request_ = std::make_unique<api::AppendRowsRequest>(std::move(request));
    if (thread_local uint64_t parsed_bytes = 0; (parsed_bytes += slot->bytes) > kMaxKeptBytes) {
      parsed_bytes = 0;
      request = api::AppendRowsRequest();
    }
    if (taken) return OnTaken();
    calls_.blocking_pool_.Submit([self = shared_from_this(), slot, reply] {
      self->connection_->Take(*self->waiting_request_, slot->bytes, reply);
      self->OnTaken();
    });
  }

  void OnTaken() {
    waiting_request_.reset();
    read_bytes_.Clear();
    const std::lock_guard lock(mutex_);
    reading_ = false;
    Advance();
  }

  void OnAnswer(Slot& slot, const api::AppendRowsResponse& response, const std::optional<Refusal>& refusal) {
    if (refusal) calls_.metrics_.Refused(refusal->kind);
    calls_.metrics_.append_seconds.Observe(std::chrono::duration<double>(Clock::System().Now() - slot.arrived).count());
    const grpc::Slice bytes(response.SerializeAsString());
    const std::lock_guard lock(mutex_);
    if (refusal && refusal->ends_connection()) slot.ends = ToGrpc(*refusal, response.write_stream());
    slot.bytes += bytes.size();
    unanswered_bytes_ += bytes.size();
    slot.response.emplace(&bytes, 1);
    Advance();
  }

  void OnWritten(bool ok) {
    const std::lock_guard lock(mutex_);
    writing_ = false;
    moved_ = Clock::System().Now();
    unanswered_bytes_ -= slots_.front()->bytes;
    slots_.pop_front();
    if (!ok) GiveUp(grpc::Status::CANCELLED);
    Advance();
  }

  void OnFinished(bool) {}

  void GiveUp(const grpc::Status& status) {
    status_ = status;
    slots_.clear();
  }

  // Begins what can begin: gRPC allows one read and one write at a time.
  void Advance() {
    if (finished_) return;
    if (!writing_ && !slots_.empty() && slots_.front()->ends) GiveUp(grpc::Status(*slots_.front()->ends));
    if (!writing_ && !slots_.empty() && slots_.front()->response) {
      writing_ = true;
      moved_ = Clock::System().Now();  // the wait for the table was not the client's
      stream_.Write(*slots_.front()->response, Then(&written_, &Call::OnWritten));
    }
    if (status_ && slots_.empty()) {
      finished_ = true;
      stream_.Finish(*status_, Then(&written_, &Call::OnFinished));
    } else if (!status_ && !reading_ && slots_.size() < kMaxUnanswered && unanswered_bytes_ < kMaxUnansweredBytes) {
      reading_ = true;
      stream_.Read(&read_bytes_, Then(&read_, &Call::OnRead));
    }
  }

  AppendCalls& calls_;
  grpc::ServerContext context_;
  // Of bytes: with messages gRPC takes one that it cannot parse for the end of the requests.
  grpc::ServerAsyncReaderWriter<grpc::ByteBuffer, grpc::ByteBuffer> stream_{&context_};
  Event read_, written_;
  std::optional<Connection> connection_;
  grpc::ByteBuffer read_bytes_;
  std::unique_ptr<api::AppendRowsRequest> waiting_request_;

  std::mutex mutex_;
  std::deque<std::shared_ptr<Slot>> slots_;  // requests whose answers are not written
  uint64_t unanswered_bytes_ = 0;
  bool reading_ = false;  // until the request is taken
  bool writing_ = false, finished_ = false;
  std::optional<grpc::Status> status_;  // with which it ends, behind the answers
  TimePoint moved_{};
};

AppendCalls::AppendCalls(Service& service, grpc::ServerCompletionQueue& queue, Tables& tables, IngestMetrics& metrics,
                         size_t max_calls)
    : service_(service), queue_(queue), tables_(tables), metrics_(metrics), max_calls_(max_calls) {
  Listen();
  for (unsigned i = 0; i < std::max(2u, std::thread::hardware_concurrency()); ++i) {
    threads_.emplace_back([this] {
      void* event = nullptr;
      for (bool ok = false; queue_.Next(&event, &ok);) std::exchange(static_cast<Event*>(event)->then, nullptr)(ok);
    });
  }
}

AppendCalls::~AppendCalls() {
  std::unique_lock lock(mutex_);
  ended_.wait(lock, [this] { return calls_.empty(); });
  lock.unlock();
  blocking_pool_.Stop();
  queue_.Shutdown();
  for (std::thread& thread : threads_) thread.join();
}

void AppendCalls::Listen() {
  const auto call = std::make_shared<Call>(*this);
  if (const std::lock_guard lock(mutex_); true) calls_[call.get()] = call;
  call->Listen();
}

std::vector<std::shared_ptr<AppendCalls::Call>> AppendCalls::Calls() {
  std::vector<std::shared_ptr<Call>> calls;
  const std::lock_guard lock(mutex_);
  for (const auto& [key, known] : calls_) {
    if (auto call = known.lock()) calls.push_back(std::move(call));
  }
  return calls;
}

void AppendCalls::EndIdle(std::chrono::milliseconds idle) {
  // After these words Java's library connects again without counting a failure.
  const Refusal why{Refusal::Kind::kAborted, "Closing the stream because it has been inactive for " + FormatDuration(idle) + "."};
  for (const auto& call : Calls()) call->End(why, Clock::System().Now() - idle);
}

void AppendCalls::EndAll() {
  for (const auto& call : Calls())
    call->End({Refusal::Kind::kUnavailable, "The server is stopping; connect again."}, TimePoint::max());
}

}  // namespace tusk::sql::ingest
