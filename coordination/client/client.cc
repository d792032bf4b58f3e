#include "coordination/client/client.h"

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

#include "common/base/try.h"
#include "coordination/client/errors.h"
#include "coordination/server/replies.h"

namespace tusk::coordination {
namespace {

constexpr uint16_t kDefaultPort = 2181;
// Servers that are there and hear no majority, for example because all have just started, do so in a moment or not at all.
constexpr std::chrono::seconds kMajorityPatience{5};
constexpr std::chrono::milliseconds kPause{100};

}  // namespace

Result<std::unique_ptr<Client>> Client::Connect(const Options& options) {
  std::unique_ptr<Client> client(new Client(options));
  std::string servers = options.servers.substr(IsZooKeeper(options.servers) ? kZooKeeperScheme.size() : 0);
  const size_t slash = std::min(servers.find('/'), servers.size());
  client->root_ = servers.substr(slash);
  while (client->root_.ends_with('/')) client->root_.pop_back();
  servers.resize(slash);
  for (size_t begin = 0; begin < servers.size();) {
    const size_t end = std::min(servers.find(',', begin), servers.size());
    TUSK_ASSIGN(net::Endpoint server, net::ParseEndpoint(servers.substr(begin, end - begin), kDefaultPort));
    client->servers_.push_back(std::move(server));
    begin = end + 1;
  }
  TUSK_TRY(client->Resume());
  return client;
}

Status Client::Resume() {
  Status last = InvalidArgument("no server of the coordination service is named");
  const auto give_up = std::chrono::steady_clock::now() + kMajorityPatience;
  for (bool again = true; again;) {
    bool reached = false;
    for (const net::Endpoint& server : servers_) {
      last = channel_.Connect(server, static_cast<int32_t>(options_.session_timeout.count()), session_, password_);
      if (last.ok() || last.code() == Code::kFailedPrecondition) break;
      reached |= channel_.reached();
    }
    again = last.code() == Code::kUnavailable && reached && std::chrono::steady_clock::now() < give_up;
    if (again) std::this_thread::sleep_for(kPause);
  }
  TUSK_TRY(last);
  session_ = channel_.session();
  password_ = channel_.password();
  broken_ = false;
  if (options_.user_and_password.empty()) return OkStatus();
  return Ask(OpCode::kAuth, "",
             [&](JuteWriter& out) {
               out.Int(0);
               out.Text("digest");
               out.Text(options_.user_and_password);
             })
      .status();
}

WatchEvent Client::ReadEvent(std::string_view body) const {
  JuteReader in(body);
  const auto kind = static_cast<ChangeKind>(in.Int());
  in.Int();  // the state of the session
  return {kind, Own(in.Text().value_or(""))};
}

Client::~Client() {
  broken_ = false;  // the server may hear it yet
  (void)Ask(OpCode::kCloseSession, "", [](JuteWriter&) {});
}

template <class Fill>
Result<std::string> Client::Ask(OpCode code, std::string_view path, Fill fill) {
  if (broken_) return Unavailable("the connection to the coordination service broke; resume the session first");
  broken_ = true;  // until the answer is here: a late one must not be taken for that of the next request
  channel_.Add(code, fill);
  TUSK_TRY(channel_.Flush());
  sent_ = std::chrono::steady_clock::now();
  for (;;) {
    TUSK_ASSIGN(ClientChannel::Answer answer, channel_.Next());
    if (answer.xid == kPingXid) continue;
    if (answer.xid == kEventXid) {
      events_.push_back(ReadEvent(answer.body));
      continue;
    }
    broken_ = false;
    TUSK_TRY(ToStatus(answer.error, path));
    return std::move(answer.body);
  }
}

Result<std::string> Client::Create(std::string_view path, std::string_view data, CreateMode mode) {
  TUSK_ASSIGN(const std::string body, Ask(OpCode::kCreate, path, [&](JuteWriter& out) {
                FillCreate(out, Full(path), data, static_cast<int32_t>(mode));
              }));
  return Own(JuteReader(body).Text().value_or(""));
}

Result<Znode> Client::Get(std::string_view path) {
  TUSK_ASSIGN(const std::string body, Ask(OpCode::kGetData, path, [&](JuteWriter& out) {
                out.Text(Full(path));
                out.Bool(false);
              }));
  JuteReader in(body);
  Znode node;
  node.data = in.Text().value_or("");
  node.stat = ReadStat(&in);
  return node;
}

Result<std::optional<Stat>> Client::Exists(std::string_view path) {
  const auto body = Ask(OpCode::kExists, path, [&](JuteWriter& out) {
    out.Text(Full(path));
    out.Bool(false);
  });
  if (body.status().code() == Code::kNotFound) return std::optional<Stat>();
  TUSK_TRY(body.status());
  JuteReader in(*body);
  return std::optional(ReadStat(&in));
}

Result<std::vector<std::string>> Client::Children(std::string_view path) {
  TUSK_ASSIGN(const std::string body, Ask(OpCode::kGetChildren, path, [&](JuteWriter& out) {
                out.Text(Full(path));
                out.Bool(false);
              }));
  JuteReader in(body);
  std::vector<std::string> names;
  for (size_t left = in.Count(sizeof(int32_t)); left > 0; --left) names.emplace_back(in.Text().value_or(""));
  std::sort(names.begin(), names.end());
  return names;
}

Result<Acl> Client::GetAcl(std::string_view path) {
  TUSK_ASSIGN(const std::string body, Ask(OpCode::kGetAcl, path, [&](JuteWriter& out) { out.Text(Full(path)); }));
  JuteReader in(body);
  Acl acl = ReadAcl(&in);
  if (!in.ok()) return Corruption("the server has sent a malformed ACL for " + std::string(path));
  return acl;
}

Result<Stat> Client::Set(std::string_view path, std::string_view data, int32_t version) {
  TUSK_ASSIGN(const std::string body, Ask(OpCode::kSetData, path, [&](JuteWriter& out) {
                out.Text(Full(path));
                out.Text(data);
                out.Int(version);
              }));
  JuteReader in(body);
  return ReadStat(&in);
}

Status Client::Delete(std::string_view path, int32_t version) {
  return Ask(OpCode::kDelete, path,
             [&](JuteWriter& out) {
               out.Text(Full(path));
               out.Int(version);
             })
      .status();
}

Status Client::Sync() {
  return Ask(OpCode::kSync, "/", [&](JuteWriter& out) { out.Text(Full("/")); }).status();
}

// --- Changes of several nodes

namespace {

OpCode CodeOf(const Operation& operation, bool alone) {
  switch (operation.kind) {
    case OperationKind::kCreate:
      if (IsTtl(static_cast<CreateMode>(operation.mode))) return OpCode::kCreateTtl;
      if (operation.mode == static_cast<int32_t>(CreateMode::kContainer)) return OpCode::kCreateContainer;
      return alone ? OpCode::kCreate2 : OpCode::kCreate;  // ZooKeeper 3.8 does not know create2 among others
    case OperationKind::kDelete: return OpCode::kDelete;
    case OperationKind::kSetData: return OpCode::kSetData;
    default: return OpCode::kCheck;
  }
}

void FillOperation(JuteWriter& out, OpCode code, const std::string& path, const Operation& operation) {
  switch (operation.kind) {
    case OperationKind::kCreate:
      FillCreate(out, path, operation.data, operation.mode);
      if (code == OpCode::kCreateTtl) out.Long(operation.ttl);
      return;
    case OperationKind::kSetData:
      out.Text(path);
      out.Text(operation.data);
      break;
    default: out.Text(path); break;
  }
  out.Int(operation.version);
}

}  // namespace

Result<Outcome> Client::Change(std::span<const Operation> operations) {
  for (const Operation& operation : operations) {
    if (operation.kind > OperationKind::kCheck || operation.kind == OperationKind::kSetAcl)
      return Status(Code::kUnimplemented, "ZooKeeper's protocol has no such operation on " + std::string(operation.path));
  }
  Outcome outcome;
  const auto take = [&](OpCode code, JuteReader& in) {
    OperationResult& result = outcome.results.emplace_back();
    const bool creates =
        code == OpCode::kCreate || code == OpCode::kCreate2 || code == OpCode::kCreateContainer || code == OpCode::kCreateTtl;
    if (creates) result.path = Own(in.Text().value_or(""));
    if (code == OpCode::kCreate) {
      result.stat.czxid = result.stat.mzxid = channel_.zxid();
    } else if (creates || code == OpCode::kSetData) {
      result.stat = ReadStat(&in);
    }
  };
  if (operations.size() == 1 && operations[0].kind != OperationKind::kCheck) {
    const OpCode code = CodeOf(operations[0], true);
    const std::string path = Full(operations[0].path);
    TUSK_ASSIGN(const std::string body,
                Ask(code, operations[0].path, [&](JuteWriter& out) { FillOperation(out, code, path, operations[0]); }));
    JuteReader in(body);
    take(code, in);
    outcome.zxid = channel_.zxid();
    return in.ok() ? Result<Outcome>(std::move(outcome)) : Corruption("the server's answer cannot be read");
  }
  TUSK_ASSIGN(const std::string body, Ask(OpCode::kMulti, "/", [&](JuteWriter& out) {
                for (const Operation& operation : operations) {
                  const OpCode code = CodeOf(operation, false);
                  out.Int(static_cast<int32_t>(code));
                  out.Bool(false);
                  out.Int(-1);
                  FillOperation(out, code, Full(operation.path), operation);
                }
                out.Int(-1);
                out.Bool(true);
                out.Int(-1);
              }));
  outcome.zxid = channel_.zxid();
  JuteReader in(body);
  for (;;) {
    const auto code = static_cast<OpCode>(in.Int());
    const bool done = in.Bool();
    in.Int();
    if (done || !in.ok()) break;
    if (static_cast<int32_t>(code) == -1) {
      const auto error = static_cast<ZError>(in.Int());
      outcome.results.push_back({.error = error, .path = {}});
      if (outcome.error == ZError::kOk && error != ZError::kRuntimeInconsistency) outcome.error = error;
    } else {
      take(code, in);
    }
  }
  if (!in.ok() || outcome.results.size() != operations.size()) return Corruption("the server's answer cannot be read");
  return outcome;
}

// --- Watches

Status Client::Watch(std::string_view path, bool recursive) {
  return Ask(OpCode::kAddWatch, path,
             [&](JuteWriter& out) {
               out.Text(Full(path));
               out.Int(recursive ? 1 : 0);
             })
      .status();
}

Result<std::optional<WatchEvent>> Client::Wait(std::chrono::milliseconds time) {
  const auto end = std::chrono::steady_clock::now() + time;
  const std::chrono::milliseconds ping_after(std::max(1, channel_.timeout_ms() / 3));
  while (events_.empty()) {
    const auto now = std::chrono::steady_clock::now();
    if (now >= sent_ + ping_after) {
      channel_.Add(OpCode::kPing, [](JuteWriter&) {});
      TUSK_TRY(channel_.Flush());
      sent_ = now;
    }
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(std::min(end, sent_ + ping_after) - now);
    TUSK_ASSIGN(const bool ready, channel_.Wait(std::max(left, std::chrono::milliseconds(0))));
    if (!ready && now >= end) return std::optional<WatchEvent>();
    if (!ready) continue;
    TUSK_ASSIGN(const ClientChannel::Answer answer, channel_.Next());
    if (answer.xid == kEventXid) events_.push_back(ReadEvent(answer.body));
  }
  std::optional<WatchEvent> event = std::move(events_.front());
  events_.pop_front();
  return event;
}

}  // namespace tusk::coordination
