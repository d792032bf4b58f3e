#include "coordination/server/native_service.h"

#include <algorithm>
#include <utility>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/runtime/ticks.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::milliseconds kFollowTick{200};
constexpr std::chrono::seconds kEntryPatience{10};  // no entry takes as long, unless it was lost
constexpr std::chrono::seconds kMaxWait{60};
constexpr int kTicksToForget = 100;
constexpr size_t kMaxPlaces = 1000, kMaxFollowed = 10'000;
constexpr size_t kMaxReplyBytes = 8 << 20;

std::string_view BytesIn(capnp::Data::Reader data) { return {reinterpret_cast<const char*>(data.begin()), data.size()}; }

Status SessionEnded() { return FailedPrecondition("the session has ended; begin a new one"); }
Status OpenAgain(const std::string& why) { return Aborted(why + "; open the session again and send what has no answer"); }

}  // namespace

NativeService::NativeService(LoopThread& loop, const Clock& clock, Group& group, LeaderForwarder& link,
                             ClientPipeline::Host& host, const ChangeFeed& feed, Options options)
    : loop_(loop), clock_(clock), group_(group), link_(link), host_(host), feed_(feed), options_(options), tasks_(loop) {}

void NativeService::Serve(rpc::Server& server) {
  server.Handle(kNativeOpen, [this](const rpc::CallContext& call, wire::OpenRequest::Reader request,
                                    wire::OpenReply::Builder reply) { return Open(call, request, reply); });
  server.Handle(kNativeChange, [this](const rpc::CallContext&, wire::ChangeRequest::Reader request,
                                      wire::ChangeReply::Builder reply) { return Change(request, reply); });
  server.Handle(kNativeQuery, [this](const rpc::CallContext& call, wire::QueryRequest::Reader request,
                                     wire::QueryReply::Builder reply) { return Query(call, request, reply); });
  server.Handle(kNativeFollow, [this](const rpc::CallContext& call, wire::FollowRequest::Reader request,
                                      wire::FollowReply::Builder reply) { return Follow(call, request, reply); });
}

Result<NativeService::Caller*> NativeService::FindCaller(SessionId session, capnp::Data::Reader password) {
  const auto caller = callers_.find(session);
  if (caller == callers_.end()) return OpenAgain("the session is not open at this coordinator");
  const SessionPassword& own = caller->second.password;
  // Ids of sessions are no secret: every node of theirs shows them.
  if (BytesIn(password) != std::string_view(own.data(), own.size()))
    return Status(Code::kPermissionDenied, "this is not the session's password");
  if (host_.tree().FindSession(session) == nullptr) return SessionEnded();
  return &caller->second;
}

Result<std::vector<Identity>> NativeService::IdentitiesOf(SessionId session, capnp::Data::Reader password,
                                                          const std::string& host) {
  if (session == 0) return std::vector<Identity>{{"ip", host}};
  TUSK_ASSIGN(const Caller* const caller, FindCaller(session, password));
  host_.Heard(session);
  return caller->identities;
}

// --- To and from the log

NativeService::Waiting::Waiting(NativeService& owner, size_t entries, Outcomes* into)
    : service(owner),
      id(owner.next_id_++),
      done(owner.loop_.context()),
      left(entries),
      outcomes(into),
      until(owner.clock_.Now() + kEntryPatience) {
  service.waiting_[id] = this;
}

void NativeService::Submit(Command* command, const Waiting& waiting) {
  command->server = options_.server;
  command->request = waiting.id;
  link_.Submit(*command);
}

Task<Status> NativeService::Await(Waiting& waiting) {
  const std::optional<Status> done = co_await waiting.done.Wait();
  co_return done ? *done : Cancelled("this coordinator is stopping");
}

void NativeService::End(Waiting& waiting, const Status& status) {
  waiting_.erase(waiting.id);  // what comes of it later is of no interest
  waiting.done.Set(status);
}

void NativeService::OnApplied(const Command& command, const Outcome& outcome) {
  const auto found = command.server == options_.server ? waiting_.find(command.request) : waiting_.end();
  if (found == waiting_.end()) return;
  Waiting& waiting = *found->second;
  if (outcome.error == ZError::kSessionExpired) return End(waiting, SessionEnded());
  if (outcome.error == ZError::kSessionMoved) return End(waiting, OpenAgain("the session is open at another coordinator by now"));
  if (outcome.error == ZError::kOutOfTurn) return End(waiting, OpenAgain("a change that came before is missing"));
  if (waiting.outcomes != nullptr) {
    ByteWriter bytes;
    Encode(outcome, &bytes);
    const std::string_view view = bytes.view();
    waiting.outcomes->set(waiting.answered++, kj::arrayPtr(reinterpret_cast<const kj::byte*>(view.data()), view.size()));
  }
  if (--waiting.left == 0) End(waiting, OkStatus());
}

void NativeService::OnLost(uint64_t request) {
  const auto found = waiting_.find(request);
  if (found != waiting_.end()) End(*found->second, OpenAgain("a change did not reach the coordinator that leads"));
}

void NativeService::FailAll(const Status& why) {
  while (!waiting_.empty()) End(*waiting_.begin()->second, why);
}

void NativeService::OnRole(Term term, raft::NodeId leader) {
  const std::pair now(term, leader);
  if (std::exchange(leader_, now) != now) FailAll(OpenAgain("another coordinator leads now"));
}

void NativeService::OnReplaced() {
  FailAll(OpenAgain("this coordinator was behind the others"));
  for (const auto& [id, follower] : followers_) follower->woken.Set(false);  // they find that the feed begins anew
}

Task<void> NativeService::TickForever() {
  for (int tick = 1;; ++tick) {
    const Status slept = co_await SleepFor(UntilNextTick(kFollowTick));
    if (!slept.ok()) co_return;
    const TimePoint now = clock_.Now();
    std::vector<Waiting*> late;
    for (const auto& [id, waiting] : waiting_) {
      if (waiting->until <= now) late.push_back(waiting);
    }
    for (Waiting* const waiting : late) End(*waiting, OpenAgain("a change was not committed in time"));
    for (const auto& [id, follower] : followers_) {
      if (follower->until <= now) follower->woken.Set(false);
    }
    if (tick % kTicksToForget != 0) continue;
    std::erase_if(callers_, [&](const auto& caller) { return host_.tree().FindSession(caller.first) == nullptr; });
  }
}

// --- Sessions and changes

Task<Status> NativeService::Open(const rpc::CallContext& call, wire::OpenRequest::Reader request,
                                 wire::OpenReply::Builder reply) {
  Caller caller;
  caller.identities.push_back({"ip", call.peer_host});
  for (const capnp::Text::Reader secret : request.getAuth()) {
    if (caller.identities.size() >= kMaxClientIdentities || secret.size() > kLongestSecret)
      co_return InvalidArgument("a session has at most 100 users, each with its password at most 4 KiB");
    std::string id = DigestId({secret.begin(), secret.size()});
    if (id == host_.super_digest()) caller.identities.push_back({"super", ""});
    caller.identities.push_back({"digest", std::move(id)});
  }
  Command command;
  const bool is_new = request.getSession() == 0;
  command.kind = is_new ? CommandKind::kOpenSession : CommandKind::kAttachSession;
  command.session = is_new ? host_.NewSessionId() : request.getSession();
  command.timeout_ms = host_.ClampTimeout(static_cast<int32_t>(std::min<uint32_t>(request.getTimeoutMs(), INT32_MAX)));
  command.caller.push_back({"ip", call.peer_host});
  const std::string_view password = BytesIn(request.getPassword());
  if (is_new) {
    command.password = host_.NewPassword();
  } else if (password.size() == command.password.size()) {
    std::copy(password.begin(), password.end(), command.password.begin());
  }
  Waiting waiting(*this, 1, nullptr);
  Submit(&command, waiting);
  const Status opened = co_await Await(waiting);
  if (!opened.ok()) co_return opened;
  caller.password = command.password;
  callers_[command.session] = std::move(caller);
  host_.Heard(command.session);
  reply.setSession(command.session);
  reply.setPassword(kj::arrayPtr(reinterpret_cast<const kj::byte*>(command.password.data()), command.password.size()));
  reply.setTimeoutMs(static_cast<uint32_t>(command.timeout_ms));
  reply.setMaxChangeBytes(static_cast<uint32_t>(std::min<size_t>(options_.max_change_bytes, UINT32_MAX)));
  co_return OkStatus();
}

// All before any: one that cannot be read has no answer, and those behind it no turn.
Status NativeService::Check(wire::ChangeRequest::Reader request, uint64_t next) {
  if (request.getFirst() == 0 || request.getChanges().size() > ResponseCache::kMaxResponses)
    return InvalidArgument("changes are numbered from 1, and at most 4096 come at once");
  if (next != 0 && next != request.getFirst()) return OpenAgain("the changes came in another order than they were sent");
  for (const capnp::Data::Reader change : request.getChanges()) {
    ByteReader in(BytesIn(change));
    if (change.size() > options_.max_change_bytes)
      return InvalidArgument("a change has " + std::to_string(change.size()) + " bytes; coordination.max_request allows " +
                             std::to_string(options_.max_change_bytes));
    if (!Decode(&in, &scratch_.operations) || !in.AtEnd())
      return InvalidArgument("a change cannot be read; is the client of another version?");
  }
  return OkStatus();
}

Task<Status> NativeService::Change(wire::ChangeRequest::Reader request, wire::ChangeReply::Builder reply) {
  const SessionId session = request.getSession();
  const Result<Caller*> found = FindCaller(session, request.getPassword());
  if (!found.ok()) co_return found.status();
  Caller& caller = **found;  // until the first co_await
  host_.Heard(session);
  if (request.getClose()) {
    Command command;
    command.kind = CommandKind::kCloseSession;
    command.session = session;
    Waiting closing(*this, 1, nullptr);
    Submit(&command, closing);
    co_return co_await Await(closing);
  }
  const unsigned count = request.getChanges().size();
  if (count == 0) {
    // Who only hears this coordinator must not believe that its session lives on.
    const Result<LogIndex> read = co_await group_.ReadIndex();
    co_return read.status();
  }
  const Status good = Check(request, caller.next);
  if (!good.ok()) co_return good;
  caller.next = request.getFirst() + count;
  Outcomes outcomes = reply.initOutcomes(count);
  Waiting waiting(*this, count, &outcomes);
  scratch_.session = session;
  scratch_.caller = caller.identities;
  scratch_.acknowledged = request.getAcknowledged();
  scratch_.number = request.getFirst();
  for (const capnp::Data::Reader change : request.getChanges()) {
    ByteReader in(BytesIn(change));
    Decode(&in, &scratch_.operations);
    scratch_.kind = scratch_.operations.size() == 1 ? CommandKind::kChange : CommandKind::kMulti;
    Submit(&scratch_, waiting);
    ++scratch_.number;
  }
  co_return co_await Await(waiting);
}

// --- Reads

Task<Status> NativeService::Query(const rpc::CallContext& call, wire::QueryRequest::Reader request,
                                  wire::QueryReply::Builder reply) {
  if (!request.getLocal()) {
    const Result<LogIndex> read = co_await group_.ReadIndex();
    if (!read.ok()) co_return read.status();
  }
  const auto caller = IdentitiesOf(request.getSession(), request.getPassword(), call.peer_host);
  if (!caller.ok()) co_return caller.status();
  const auto queries = request.getQueries();
  auto answers = reply.initAnswers(queries.size());
  unsigned answered = 0;
  for (size_t bytes = 0; answered < queries.size() && bytes < kMaxReplyBytes; ++answered) {
    bytes += AnswerQuery(host_.tree(), *caller, queries[answered], answers[answered]);
  }
  reply.setAnswered(answered);
  reply.setZxid(host_.zxid());
  co_return OkStatus();
}

NativeService::Follower::Follower(NativeService& owner, const std::vector<FeedPath>& places, TimePoint give_up)
    : service(owner), id(owner.next_id_++), woken(owner.loop_.context()), until(give_up) {
  service.followers_[id] = this;
  for (const FeedPath& place : places) {
    service.host_.watches().Add(id, place.path, place.below ? kRecursiveWatch : kPersistentWatch);
  }
}

NativeService::Follower::~Follower() {
  service.host_.watches().Forget(id);
  service.followers_.erase(id);
}

void NativeService::OnWatch(WatcherId follower) {
  const auto found = followers_.find(follower);
  if (found != followers_.end()) found->second->woken.Set(true);
}

Task<Status> NativeService::Follow(const rpc::CallContext& call, wire::FollowRequest::Reader request,
                                   wire::FollowReply::Builder reply) {
  std::vector<FeedPath> places;
  for (const auto place : request.getPlaces()) places.push_back({place.getPath(), place.getBelow()});
  if (places.size() > kMaxPlaces) co_return InvalidArgument("at most 1000 places can be followed at once");
  const TimePoint until = clock_.Now() + std::min<Duration>(std::chrono::milliseconds(request.getWaitMs()), kMaxWait);
  int64_t since = request.getSince();
  if (since < 0) {
    const Result<LogIndex> now = co_await group_.ReadIndex();
    if (!now.ok()) co_return now.status();
    since = host_.zxid();
  }
  const auto caller = IdentitiesOf(request.getSession(), request.getPassword(), call.peer_host);
  if (!caller.ok()) co_return caller.status();
  for (;;) {
    if (!feed_.Has(since)) {
      co_return FailedPrecondition("what changed since entry " + std::to_string(since) +
                                   " is not known here any more; ask another coordinator, or read everything again");
    }
    int64_t up_to = std::max(since, host_.zxid());
    const auto found = feed_.Find(since, places, *caller, kMaxFollowed, &up_to);
    if (!found.empty() || clock_.Now() >= until) {
      auto changes = reply.initChanges(static_cast<unsigned>(found.size()));
      for (unsigned i = 0; i < found.size(); ++i) {
        changes[i].setZxid(found[i]->zxid);
        changes[i].setKind(static_cast<uint8_t>(found[i]->kind));
        changes[i].setPath(found[i]->path);
      }
      reply.setUpTo(up_to);
      co_return OkStatus();
    }
    since = up_to;
    Follower follower(*this, places, until);
    const std::optional<bool> woken = co_await follower.woken.Wait();
    if (!woken) co_return Cancelled("this coordinator is stopping");
  }
}

}  // namespace tusk::coordination
