#include "coordination/client/native_link.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/base/try.h"
#include "coordination/client/errors.h"

namespace tusk::coordination {
namespace {

// Some of both, so that a coordinator works on one batch while the next is made and sent.
constexpr size_t kMaxInBatch = 128, kMaxBatches = 16;
constexpr size_t kMaxBatchBytes = 4 << 20;  // and under way, or a slow disk would not have them in time
constexpr size_t kMaxPartHead = 32;         // before its bytes
constexpr std::chrono::milliseconds kFirstPatience{3'000};
constexpr std::chrono::milliseconds kMovePause{30};
constexpr std::chrono::milliseconds kClosePatience{1'000};

rpc::CallOptions Once(std::chrono::milliseconds deadline) { return {.deadline = deadline, .retry = false}; }

Status FailureOf(const std::string& change, const Outcome& outcome) {
  ByteReader in(change);
  std::vector<Operation> operations;
  Decode(&in, &operations);
  if (!operations.empty() && operations[0].kind == OperationKind::kPart) {
    return {Code::kResourceExhausted, "the coordinators keep at most " + std::to_string(kMaxPartialChangeBytes >> 20) +
                                          " MiB of large changes that are under way; try again"};
  }
  return ToStatus(operations, outcome);
}

}  // namespace

NativeLink::NativeLink(std::vector<net::Endpoint> members, NativeClient::Options options)
    : members_(std::move(members)), options_(std::move(options)), loop_("coord-client"), calls_(loop_, {}), tasks_(loop_) {}

NativeLink::~NativeLink() {
  const bool open = loop_.CallBlocking([this] { return open_; });
  tasks_.CancelAndWait();
  if (open) {
    const auto fill = [this](wire::ChangeRequest::Builder request) {
      Sign(request);
      request.setClose(true);
    };
    (void)calls_.CallBlocking(Home(), kNativeChange, fill, Once(kClosePatience));
  }
  calls_.Stop();
  loop_.CallBlocking([this] {
    End(Cancelled("the client was destroyed; whether the change happened is not known"));
    return true;
  });
  loop_.Stop();
}

Status NativeLink::Alive() const {
  {
    const std::lock_guard lock(mutex_);
    if (!ended_.ok()) return ended_;
  }
  // Less than the timeout: the word that a coordinator passes on may be late by a third of it.
  const std::chrono::milliseconds sure(timeout_ms_ * 2 / 3);
  if (Clock::System().Now() < confirmed_.load() + sure) return OkStatus();
  return Unavailable("no coordinator has confirmed the session for " + std::to_string(sure.count()) + " ms; it may have ended");
}

// --- Changes

void NativeLink::Submit(Pending pending) {
  const size_t size = pending.change.size(), most = max_change_bytes_;
  if (size > most && size > static_cast<size_t>(kMaxChangeBytes)) {
    return pending.done(InvalidArgument("a change of " + std::to_string(size) + " bytes is too large; at most " +
                                        std::to_string(kMaxChangeBytes) + " are possible"));
  }
  std::vector<Pending> parts;
  if (size > most) parts = Split(std::move(pending), most);
  Status refused;
  {
    const std::lock_guard lock(mutex_);
    refused = ended_;
    if (refused.ok()) {
      if (parts.empty()) inbox_.push_back(std::move(pending));
      std::move(parts.begin(), parts.end(), std::back_inserter(inbox_));  // nothing comes between them
      if (std::exchange(posted_, true)) return;
    }
  }
  if (!refused.ok()) return (parts.empty() ? pending : parts.back()).done(refused);
  loop_.Post([this] { TakeInbox(); });
}

std::vector<NativeLink::Pending> NativeLink::Split(Pending pending, size_t max_bytes) {
  const auto whole = std::make_shared<const std::string>(std::move(pending.change));
  const auto failure = std::make_shared<Status>();  // the first part's that was refused: it says why
  std::vector<Pending> parts;
  for (size_t at = 0; at < whole->size();) {
    Operation part;
    part.kind = OperationKind::kPart;
    part.epoch = static_cast<int64_t>(at);
    part.ttl = static_cast<int64_t>(whole->size());
    part.data = std::string_view(*whole).substr(at, max_bytes - kMaxPartHead);
    at += part.data.size();
    ByteWriter bytes;
    Encode(std::span(&part, 1), &bytes);
    parts.push_back({.change = bytes.Take(), .done = [failure](const Result<Changed>& taken) {
                       if (failure->ok()) *failure = taken.status();
                     }});
  }
  parts.back().whole = whole;
  parts.back().done = [failure, done = std::move(pending.done)](Result<Changed> changed) {
    if (failure->ok()) return done(std::move(changed));
    done(*failure);
  };
  return parts;
}

void NativeLink::TakeInbox() {
  std::vector<Pending> taken;
  Status ended;
  {
    const std::lock_guard lock(mutex_);
    posted_ = false;
    taken.swap(inbox_);
    ended = ended_;
  }
  for (Pending& pending : taken) {
    if (ended.ok()) {
      pending_.push_back(std::move(pending));
    } else {
      pending.done(ended);
    }
  }
  Pump();
}

void NativeLink::Pump() {
  while (open_ && in_flight_ < kMaxBatches && sent_ < pending_.size() && sent_bytes_ < kMaxBatchBytes) {
    size_t count = 0, bytes = 0;
    for (; count < kMaxInBatch && sent_ + count < pending_.size() && bytes < kMaxBatchBytes; ++count) {
      bytes += pending_[sent_ + count].change.size();
    }
    tasks_.Spawn(SendBatch(first_ + sent_, count));
    sent_ += count;
    sent_bytes_ += bytes;
    ++in_flight_;
  }
}

Task<void> NativeLink::SendBatch(uint64_t number, size_t count) {
  const TimePoint sent = Clock::System().Now();
  if (!open_) {  // since this batch was made
    --in_flight_;
    co_return OnAnswer(Aborted("the session is being moved"), sent);
  }
  const auto fill = [this, number, count](wire::ChangeRequest::Builder request) {
    Sign(request);
    request.setFirst(number);
    request.setAcknowledged(first_ - 1);
    auto changes = request.initChanges(static_cast<unsigned>(count));
    for (size_t i = 0; i < count; ++i) changes.set(static_cast<unsigned>(i), DataOf(pending_[number - first_ + i].change));
  };
  const rpc::CallOptions options = Once(CallPatience());
  const auto reply = co_await calls_.Call(Home(), kNativeChange, fill, options);
  --in_flight_;
  Status status = reply.status();
  if (status.ok()) status = TakeOutcomes(number, count, **reply);
  OnAnswer(status, sent);
}

Status NativeLink::TakeOutcomes(uint64_t number, size_t count, wire::ChangeReply::Reader reply) {
  // An older batch that has no answer yet will be sent again, and these with it.
  if (number != first_ || count > pending_.size()) return Aborted("answers came in another order than they were asked for");
  const auto outcomes = reply.getOutcomes();
  if (outcomes.size() != count) return Aborted("the coordinator answered too few changes");
  for (const capnp::Data::Reader bytes : outcomes) {
    Outcome outcome;
    ByteReader in({reinterpret_cast<const char*>(bytes.begin()), bytes.size()});
    if (!Decode(&in, &outcome)) return Corruption("the coordinator's answer cannot be read");
    const Pending pending = std::move(pending_.front());
    pending_.pop_front();
    ++first_;
    --sent_;
    sent_bytes_ -= pending.change.size();
    if (outcome.error == ZError::kOk) {
      pending.done(Changed{outcome.zxid, std::move(outcome.results)});
    } else {
      pending.done(FailureOf(pending.whole ? *pending.whole : pending.change, outcome));
    }
  }
  return OkStatus();
}

// --- The session

void NativeLink::OnAnswer(const Status& status, TimePoint sent) {
  if (status.code() == Code::kCancelled) return;  // the client ends
  if (status.ok()) {
    confirmed_ = std::max(confirmed_.load(), sent);
  } else if (status.code() == Code::kFailedPrecondition || status.code() == Code::kInvalidArgument ||
             status.code() == Code::kPermissionDenied) {
    End(status);
  } else {
    open_ = false;
  }
  if (open_) return Pump();
  // Only when nothing is under way any more is it known what has no answer.
  if (in_flight_ == 0 && session_ != 0) {
    ++in_flight_;
    tasks_.Spawn(Recover());
  }
}

void NativeLink::End(const Status& why) {
  {
    const std::lock_guard lock(mutex_);
    if (ended_.ok()) ended_ = why;
  }
  open_ = false;
  session_ = 0;
  sent_ = sent_bytes_ = 0;
  for (const Pending& pending : std::exchange(pending_, {})) pending.done(why);
  std::vector<Pending> late;
  {
    const std::lock_guard lock(mutex_);
    late.swap(inbox_);
  }
  for (const Pending& pending : late) pending.done(why);
}

Task<void> NativeLink::Recover() {
  const Status opened = co_await OpenSomewhere();
  --in_flight_;
  if (opened.code() == Code::kCancelled) co_return;
  if (!opened.ok()) co_return End(opened);
  sent_ = sent_bytes_ = 0;
  open_ = true;
  Pump();
}

Task<Status> NativeLink::OpenSomewhere() {
  const TimePoint give_up = Clock::System().Now() + options_.patience;
  for (;;) {
    const TimePoint sent = Clock::System().Now();
    const auto fill = [this](wire::OpenRequest::Builder request) {
      request.setTimeoutMs(static_cast<uint32_t>(options_.session_timeout.count()));
      request.setSession(session_);
      request.setPassword(DataOf(password_));
      auto auth = request.initAuth(static_cast<unsigned>(options_.auth.size()));
      for (unsigned i = 0; i < auth.size(); ++i) auth.set(i, options_.auth[i]);
    };
    const rpc::CallOptions options = Once(session_ == 0 ? kFirstPatience : CallPatience());
    const auto reply = co_await calls_.Call(Home(), kNativeOpen, fill, options);
    const Code code = reply.status().code();
    if (reply.ok()) {
      const auto password = (*reply)->getPassword();
      // It stays the same as long as the session: other threads read it.
      if (session_ == 0) password_.assign(reinterpret_cast<const char*>(password.begin()), password.size());
      timeout_ms_ = (*reply)->getTimeoutMs();
      max_change_bytes_ = (*reply)->getMaxChangeBytes();
      session_ = (*reply)->getSession();
      confirmed_ = sent;
      co_return OkStatus();
    }
    if (code == Code::kFailedPrecondition || code == Code::kInvalidArgument || code == Code::kUnimplemented ||
        code == Code::kCancelled)
      co_return reply.status();
    if (Clock::System().Now() >= give_up) co_return reply.status().WithContext("no coordinator keeps the session");
    at_ = (at_ + 1) % members_.size();
    const Status slept = co_await SleepFor(kMovePause);
    if (!slept.ok()) co_return slept;
  }
}

Status NativeLink::Open() {
  TUSK_TRY(loop_.RunBlocking(OpenSomewhere()));
  loop_.CallBlocking([this] {
    open_ = true;
    tasks_.Spawn(KeepAliveForever());
    return true;
  });
  return OkStatus();
}

Task<void> NativeLink::KeepAliveForever() {
  for (;;) {
    const std::chrono::milliseconds pause(std::max<int64_t>(10, timeout_ms_ / 6));
    const Status slept = co_await SleepFor(pause);
    if (!slept.ok()) co_return;
    if (Clock::System().Now() >= confirmed_.load() + pause) co_await SignOfLife();
  }
}

Task<void> NativeLink::SignOfLife() {
  if (!open_ || std::exchange(asking_, true)) co_return;
  ++in_flight_;
  const TimePoint sent = Clock::System().Now();
  const auto fill = [this](wire::ChangeRequest::Builder request) { Sign(request); };
  const rpc::CallOptions options = Once(CallPatience());
  const auto reply = co_await calls_.Call(Home(), kNativeChange, fill, options);
  --in_flight_;
  asking_ = false;
  OnAnswer(reply.status(), sent);
}

void NativeLink::Suspect() {
  loop_.Post([this] { tasks_.Spawn(SignOfLife()); });
}

}  // namespace tusk::coordination
