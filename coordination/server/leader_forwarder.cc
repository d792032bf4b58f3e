#include "coordination/server/leader_forwarder.h"

#include <glog/logging.h>

#include <utility>

#include "common/base/try.h"
#include "common/net/endpoint.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::milliseconds kHeardInterval{100};
constexpr rpc::CallOptions kOnce{.deadline = std::chrono::milliseconds(2'000), .retry = false};

std::shared_ptr<std::vector<std::byte>> ToPayload(std::string_view bytes) {
  const auto* const begin = reinterpret_cast<const std::byte*>(bytes.data());
  return std::make_shared<std::vector<std::byte>>(begin, begin + bytes.size());
}

}  // namespace

LeaderForwarder::LeaderForwarder(LoopThread& loop, Group& group, rpc::Client& client, uint64_t cluster, Callbacks callbacks)
    : group_(group), client_(client), cluster_(cluster), callbacks_(std::move(callbacks)), tasks_(loop) {}

void LeaderForwarder::Stamp(std::vector<std::byte>* payload) {
  StampTime(callbacks_.time(), *payload);
  proposal_bytes_.Add(static_cast<int64_t>(payload->size()));
}

void LeaderForwarder::Submit(const Command& command) {
  ByteWriter bytes;
  Encode(command, &bytes);
  auto payload = ToPayload(bytes.view());
  if (group_.leads()) {
    Stamp(payload.get());
    return group_.Propose(std::move(payload), [this, request = command.request](const Result<LogIndex>& committed) {
      if (!committed.ok() && request != 0) callbacks_.lost(request);
    });
  }
  to_send_.push_back({std::move(payload), command.request});
  Send();
}

void LeaderForwarder::Heard(SessionId session) {
  if (group_.leads()) return callbacks_.heard(session);
  heard_.insert(session);
  if (!std::exchange(hearing_, true)) tasks_.Spawn(SendHeard());
}

Task<void> LeaderForwarder::SendHeard() {
  const Status slept = co_await SleepFor(kHeardInterval);
  if (!slept.ok()) co_return;
  hearing_ = false;
  Send();
}

void LeaderForwarder::Send() {
  if (!std::exchange(sending_, true)) tasks_.Spawn(SendAll());
}

// One call at a time keeps the order; what comes meanwhile is the next one.
Task<void> LeaderForwarder::SendAll() {
  do {
    const std::vector<Sent> commands = std::exchange(to_send_, {});
    const std::set<SessionId> heard = std::exchange(heard_, {});
    const auto leader = net::ParseEndpoint(group_.leader_address());
    Status sent = leader.status();
    if (sent.ok()) {
      const auto reply = co_await client_.Call(
          *leader, kSubmit,
          [&](wire::SubmitRequest::Builder request) {
            request.setCluster(cluster_);
            auto list = request.initCommands(static_cast<unsigned>(commands.size()));
            for (unsigned i = 0; i < commands.size(); ++i) {
              const auto& bytes = *commands[i].payload;
              list.set(i, kj::arrayPtr(reinterpret_cast<const kj::byte*>(bytes.data()), bytes.size()));
            }
            auto sessions = request.initHeard(static_cast<unsigned>(heard.size()));
            unsigned i = 0;
            for (const SessionId session : heard) sessions.set(i++, session);
          },
          kOnce);
      sent = reply.status();
    }
    if (sent.code() == Code::kCancelled) co_return;
    if (sent.ok()) continue;
    std::set<uint64_t> lost;
    for (const Sent& command : commands) {
      if (command.request != 0) lost.insert(command.request);
    }
    // What a client sent behind a change that may be lost must not happen without it.
    std::erase_if(to_send_, [&](const Sent& command) { return lost.contains(command.request); });
    for (const uint64_t request : lost) callbacks_.lost(request);
  } while (!to_send_.empty());
  sending_ = false;
}

Task<Status> LeaderForwarder::Take(wire::SubmitRequest::Reader request) {
  if (request.getCluster() != cluster_) co_return InvalidArgument("these commands are of another cluster");
  if (!group_.leads()) co_return Status(Code::kNotLeader, "this server does not lead the coordination group");
  Command command;
  for (const capnp::Data::Reader bytes : request.getCommands()) {
    const std::string_view text(reinterpret_cast<const char*>(bytes.begin()), bytes.size());
    // All members apply what is in the log, so nothing else may get there.
    if (!Decode(text, &command))
      co_return InvalidArgument("a server of the group sent what is no command; do all run the same version?");
  }
  for (const SessionId session : request.getHeard()) callbacks_.heard(session);
  std::vector<Group::Payload> payloads;
  for (const capnp::Data::Reader bytes : request.getCommands()) {
    auto payload = ToPayload({reinterpret_cast<const char*>(bytes.begin()), bytes.size()});
    Stamp(payload.get());
    payloads.push_back(std::move(payload));
  }
  // What is refused here, the sender has to hear: its client's next change would be taken for this one.
  co_return co_await group_.Submit(std::move(payloads));
}

void LeaderForwarder::Serve(rpc::Server& server) {
  server.Handle(kSubmit, [this](const rpc::CallContext&, wire::SubmitRequest::Reader request, wire::SubmitReply::Builder) {
    return Take(request);
  });
}

}  // namespace tusk::coordination
