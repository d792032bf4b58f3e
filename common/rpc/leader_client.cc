#include "common/rpc/leader_client.h"

#include <glog/logging.h>

#include <algorithm>
#include <atomic>
#include <mutex>
#include <optional>

#include "common/base/try.h"
#include "common/rpc/client_impl.h"
#include "common/rpc/leader_method.h"
#include "common/rpc/leader_search.h"
#include "common/trace/trace.h"

namespace tusk::rpc {
namespace {

constexpr std::string_view kLeaderHintPrefix = " (the leader is ";
constexpr std::chrono::milliseconds kFirstRoundPause{10};
constexpr std::chrono::milliseconds kLongestRoundPause{200};
// A master that has answered no call for so long is probed. A long poll therefore costs about three probes a second.
constexpr std::chrono::milliseconds kSilenceBeforeProbe{250};
constexpr std::chrono::milliseconds kProbeDeadline{250};
constexpr std::chrono::milliseconds kWatchInterval{50};
constexpr std::chrono::seconds kLearnInterval{10};
constexpr size_t kMaxKnownMasters = 64;

std::optional<net::Endpoint> LeaderHintOf(const Status& refusal) {
  const std::string_view text = refusal.message();
  const size_t at = text.rfind(kLeaderHintPrefix);
  if (at == std::string_view::npos || !text.ends_with(')')) return std::nullopt;
  const size_t begin = at + kLeaderHintPrefix.size();
  auto leader = net::ParseEndpoint(text.substr(begin, text.size() - 1 - begin));
  return leader.ok() ? std::optional(std::move(*leader)) : std::nullopt;
}

}  // namespace

Result<std::vector<net::Endpoint>> ParseAddressList(std::string_view text, uint16_t default_port) {
  std::vector<net::Endpoint> addresses;
  for (size_t begin = 0; begin <= text.size();) {
    const size_t end = std::min(text.find(',', begin), text.size());
    std::string_view one = text.substr(begin, end - begin);
    while (one.starts_with(' ')) one.remove_prefix(1);
    while (one.ends_with(' ')) one.remove_suffix(1);
    TUSK_ASSIGN(net::Endpoint address, net::ParseEndpoint(one, default_port));
    if (std::find(addresses.begin(), addresses.end(), address) != addresses.end()) {
      return InvalidArgument("the address list \"" + std::string(text) + "\" names " + address.ToString() + " twice");
    }
    if (addresses.size() == kMaxKnownMasters) {
      return InvalidArgument("an address list may have at most " + std::to_string(kMaxKnownMasters) + " addresses");
    }
    addresses.push_back(std::move(address));
    begin = end + 1;
  }
  return addresses;
}

std::string AddressListText(const std::vector<net::Endpoint>& addresses) {
  std::string text;
  for (const net::Endpoint& address : addresses) text += (text.empty() ? "" : ",") + address.ToString();
  return text;
}

Status NotLeaderError(const std::string& message, const std::string& leader) {
  return {Code::kNotLeader, leader.empty() ? message : message + std::string(kLeaderHintPrefix) + leader + ")"};
}

struct LeaderClient::State {
  // What the loop knows of the calls that wait for one master.
  struct Waiting {
    size_t calls = 0;
    TimePoint heard = {};
    bool unresponsive = false;
  };
  // Counts a call among those that wait, also if its coroutine is destroyed.
  class Attempt {
   public:
    explicit Attempt(Waiting& waiting) : waiting_(waiting) {
      if (waiting_.calls++ == 0) waiting_.heard = Clock::System().Now();
    }
    ~Attempt() { --waiting_.calls; }
    Attempt(const Attempt&) = delete;

   private:
    Waiting& waiting_;
  };

  State(std::shared_ptr<Client::Impl> impl, std::vector<net::Endpoint> masters)
      : client(std::move(impl)), given(masters), known(std::move(masters)) {}

  static Task<Result<RawMessage>> Run(std::shared_ptr<State> self, CallSpec spec);
  static Task<void> Watch(std::shared_ptr<State> self);
  static Task<void> LearnMembers(std::shared_ptr<State> self, size_t index);
  Task<void> CheckSilentMaster(size_t index);
  Task<Result<Message<wire::FindLeaderReply>>> Probe(size_t index);
  void AllowConnecting(const net::Endpoint& master) const;
  void FailCallsTo(const net::Endpoint& master, const Status& why) const;

  // Returns the address's place among the known ones, which it joins if there is room.
  std::optional<size_t> Add(const net::Endpoint& address) {
    const std::lock_guard lock(mutex);
    const auto index = static_cast<size_t>(std::find(known.begin(), known.end(), address) - known.begin());
    if (index == kMaxKnownMasters) return std::nullopt;
    if (index == known.size()) known.push_back(address);
    return index;
  }
  net::Endpoint At(size_t index) const {
    const std::lock_guard lock(mutex);
    return known[index];
  }
  size_t Count() const {
    const std::lock_guard lock(mutex);
    return known.size();
  }
  // Returns the first master from `from` on whose bit in `tried` is clear.
  std::optional<size_t> FirstUntried(size_t from, uint64_t tried) const {
    const size_t count = Count();
    for (size_t step = 0; step < count; ++step) {
      if (const size_t index = (from + step) % count; (tried >> index & 1) == 0) return index;
    }
    return std::nullopt;
  }

  const std::shared_ptr<Client::Impl> client;
  const std::vector<net::Endpoint> given;
  mutable std::mutex mutex;
  std::vector<net::Endpoint> known;  // Guarded by the mutex. It only grows, so an index stays valid.
  std::atomic<size_t> current = 0;
  // These belong to the loop.
  std::array<Waiting, kMaxKnownMasters> waiting = {};
  bool watching = false;
  TimePoint learn_at = Clock::System().Now() + kLearnInterval;
};

// The rounds pace the attempts. The channel's own back-off would keep a call away from a restarted master that leads by now.
void LeaderClient::State::AllowConnecting(const net::Endpoint& master) const {
  const auto channel = client->ChannelOf(master);
  if (channel->connection != nullptr) return;
  channel->breaker.OnSuccess();
  channel->not_before = TimePoint();
}

void LeaderClient::State::FailCallsTo(const net::Endpoint& master, const Status& why) const {
  const auto channel = client->ChannelOf(master);
  if (const auto connection = channel->connection) connection->Break(why);
  while (!channel->waiters.empty()) channel->waiters.front().Decide(why, OpenCall::Resume::kPosted);
}

Task<Result<Message<wire::FindLeaderReply>>> LeaderClient::State::Probe(size_t index) {
  capnp::MallocMessageBuilder request(8);
  request.initRoot<wire::FindLeaderRequest>();
  CallSpec spec{At(index),          kFindLeader.id, kFindLeader.name,
                kFindLeader.repeat, &request,       {.deadline = kProbeDeadline, .retry = false}};
  AllowConnecting(spec.peer);
  auto reply = co_await Client::Impl::Run(client, std::move(spec));
  if (!reply.ok()) co_return std::move(reply).status();
  co_return Message<wire::FindLeaderReply>::FromRaw(std::move(reply).value());
}

// The group may have grown since this client got its addresses.
Task<void> LeaderClient::State::LearnMembers(std::shared_ptr<State> self, size_t index) {
  const auto reply = co_await self->Probe(index);
  if (!reply.ok()) co_return;
  try {
    const auto members = (*reply)->getMembers();
    for (unsigned i = 0; i < std::min<size_t>(members.size(), kMaxKnownMasters); ++i) {
      if (const auto member = net::ParseEndpoint(members[i].cStr()); member.ok()) self->Add(*member);
    }
  } catch (const kj::Exception&) {
    LOG(WARNING) << "the master at " << self->At(index).ToString() << " has sent a malformed list of members";
  }
}

Task<void> LeaderClient::State::CheckSilentMaster(size_t index) {
  if (!waiting[index].unresponsive) {
    const auto own = co_await Probe(index);
    const Code code = own.status().code();
    waiting[index].unresponsive = code == Code::kDeadlineExceeded || code == Code::kUnavailable;
    if (!waiting[index].unresponsive) {
      waiting[index].heard = Clock::System().Now();
      co_return;
    }
  }
  for (size_t other = 0; other < Count(); ++other) {
    if (other == index) continue;
    const auto reply = co_await Probe(other);
    if (!reply.ok() || !(*reply)->getLeads()) continue;
    if (!waiting[index].unresponsive) co_return;
    current = other;
    const Status why = Unavailable("the master does not answer, and " + At(other).ToString() + " leads");
    FailCallsTo(At(index), why);
    co_return;
  }
  // No other master leads, so this one may only have been slow.
  waiting[index].unresponsive = false;
}

Task<void> LeaderClient::State::Watch(std::shared_ptr<State> self) {
  for (bool any_call = true; any_call;) {
    const Status slept = co_await SleepFor(kWatchInterval);
    if (!slept.ok()) co_return;
    for (size_t index = 0; index < self->Count(); ++index) {
      const Waiting& master = self->waiting[index];
      if (master.calls > 0 && Clock::System().Now() - master.heard >= kSilenceBeforeProbe)
        co_await self->CheckSilentMaster(index);
    }
    any_call = std::any_of(self->waiting.begin(), self->waiting.end(), [](const Waiting& master) { return master.calls > 0; });
  }
  self->watching = false;
}

// One turn of the loop is one attempt at one master. A round ends when every master has been tried.
Task<Result<RawMessage>> LeaderClient::State::Run(std::shared_ptr<State> self, CallSpec spec) {
  const CallOptions options = spec.options;
  const TimePoint begun = Clock::System().Now();
  const TimePoint deadline = begun + options.deadline;
  std::optional<Backoff> backoff;
  LeaderSearch search(spec.repeat, options.retry, options.wait_until_ready);
  uint64_t tried = 0;
  size_t index = self->current;
  for (;;) {
    Delivery delivery;
    spec.peer = self->At(index);
    spec.delivery = &delivery;
    const bool alone = self->Count() == 1;
    if (!alone) {
      spec.options.retry = spec.options.wait_until_ready = false;
      self->AllowConnecting(spec.peer);
      if (!std::exchange(self->watching, true)) self->client->tasks.Spawn(Watch(self));
    }
    Waiting& waiting = self->waiting[index];
    std::optional<Attempt> attempt(std::in_place, waiting);
    auto reply = co_await Client::Impl::Run(self->client, spec);
    attempt.reset();
    if (reply.ok() || delivery.answered) {
      waiting.unresponsive = false;
      if (!alone) waiting.heard = Clock::System().Now();
    }
    if (reply.ok()) {
      self->current = index;
      if (begun >= self->learn_at) {
        self->learn_at = begun + kLearnInterval;
        self->client->tasks.Spawn(LearnMembers(self, index));
      }
      co_return reply;
    }
    const Status failure = reply.status();
    if (alone && failure.code() != Code::kNotLeader && !(delivery.answered && AsksForRepetition(failure))) co_return reply;
    const LeaderSearch::Next next = search.AfterFailure(failure, delivery.sent, delivery.answered);
    if (next == LeaderSearch::Next::kFail) co_return reply;

    std::optional<size_t> following;
    if (next == LeaderSearch::Next::kOtherMaster) {
      tried |= uint64_t{1} << index;
      const std::optional<net::Endpoint> hint = failure.code() == Code::kNotLeader ? LeaderHintOf(failure) : std::nullopt;
      const std::optional<size_t> hinted = hint ? self->Add(*hint) : std::nullopt;
      following = self->FirstUntried(hinted.value_or(self->current), tried);
      if (!following && !search.BeginsAnotherRound()) co_return search.Failure();
      index = following.value_or(hinted.value_or(index));
    }
    if (!following) {
      tried = 0;
      if (!backoff) backoff.emplace(kFirstRoundPause, kLongestRoundPause, self->client->random());
      const Duration pause = std::min<Duration>(backoff->Next(), deadline - Clock::System().Now());
      TUSK_CO_TRY(co_await SleepFor(pause));
    }
    spec.options.deadline = std::chrono::floor<std::chrono::milliseconds>(deadline - Clock::System().Now());
    // An attempt without time for an answer would only turn a clear refusal into an unknown outcome.
    if (spec.options.deadline < std::min(kFirstRoundPause, options.deadline / 2) || spec.options.deadline.count() <= 0) {
      co_return search.TimeRanOut(std::string(spec.name) + " at " + AddressListText(self->given), options.deadline);
    }
  }
}

LeaderClient::LeaderClient(Client& client, std::vector<net::Endpoint> masters)
    : state_(std::make_shared<State>(client.impl_, std::move(masters))) {
  CHECK(!state_->given.empty() && state_->given.size() <= kMaxKnownMasters);
}

Task<Result<RawMessage>> LeaderClient::CallRaw(uint16_t method, std::string_view name, Repeat repeat,
                                               capnp::MessageBuilder& request, CallOptions options) const {
  if (options.trace == 0) options.trace = trace::Current().short_id();
  return State::Run(state_, CallSpec{{}, method, name, repeat, &request, options});
}

Result<RawMessage> LeaderClient::CallRawBlocking(uint16_t method, std::string_view name, Repeat repeat,
                                                 capnp::MessageBuilder& request, CallOptions options) const {
  return state_->client->loop.RunBlocking(CallRaw(method, name, repeat, request, options));
}

void LeaderClient::Learn(const std::vector<net::Endpoint>& masters) const {
  for (const net::Endpoint& master : masters) state_->Add(master);
}

void LeaderClient::Prefer(const net::Endpoint& leader) const {
  if (const auto index = state_->Add(leader)) state_->current = *index;
}

net::Endpoint LeaderClient::current() const { return state_->At(state_->current); }
const std::vector<net::Endpoint>& LeaderClient::masters() const { return state_->given; }

}  // namespace tusk::rpc
