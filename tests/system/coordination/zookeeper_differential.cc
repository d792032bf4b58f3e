// The same random requests to two servers of ZooKeeper's protocol, answer by answer and event by event.
//
//   zookeeper_differential ZOOKEEPER:PORT TUSK:PORT --requests 100000 --seed 1
// What must differ is left out: times, session ids, zxids but for their order, and /zookeeper/config, which is empty where
// ZooKeeper has no quorum. The first difference ends it, with the requests that led there. Both servers must be new.
#include <algorithm>
#include <cstdio>
#include <deque>
#include <map>
#include <set>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "coordination/client/client_channel.h"
#include "coordination/server/replies.h"

namespace tusk {
namespace {

using namespace coordination;  // NOLINT(google-build-using-namespace)

constexpr int kClients = 3;
constexpr int32_t kTimeoutMs = 40'000;

// One request, in the form that both get, and as text for people.
struct Request {
  OpCode code = OpCode::kPing;
  std::string body;
  std::string text;
  std::vector<OpCode> parts = {};
};

class Generator {
 public:
  explicit Generator(uint64_t seed) : one_shot_(seed % 2 == 1), random_(seed) {}

  int Client() { return static_cast<int>(random_.Below(kClients)); }
  bool Rarely() { return random_.OneIn(2000); }

  Request Next() {
    Request request;
    JuteWriter out(&request.body);
    const std::string path = Path();
    request.text = path;
    const auto watch = [&] {
      const bool watches = one_shot_ && random_.OneIn(2);
      out.Text(path);
      out.Bool(watches);
      request.text += watches ? " watch" : "";
    };
    const auto number = [&](int32_t value) {
      out.Text(path);
      out.Int(value);
      request.text += " " + std::to_string(value);
    };
    static constexpr OpCode kCodes[] = {OpCode::kCreate,
                                        OpCode::kCreate,
                                        OpCode::kCreate2,
                                        OpCode::kCreateContainer,
                                        OpCode::kCreateTtl,
                                        OpCode::kDelete,
                                        OpCode::kDelete,
                                        OpCode::kSetData,
                                        OpCode::kSetData,
                                        OpCode::kExists,
                                        OpCode::kGetData,
                                        OpCode::kGetChildren,
                                        OpCode::kGetChildren2,
                                        OpCode::kGetAcl,
                                        OpCode::kSetAcl,
                                        OpCode::kMulti,
                                        OpCode::kMulti,
                                        OpCode::kSync,
                                        OpCode::kGetAllChildrenNumber,
                                        OpCode::kGetEphemerals,
                                        OpCode::kAddWatch,
                                        OpCode::kRemoveWatches,
                                        OpCode::kCheckWatches,
                                        OpCode::kSetWatches,
                                        OpCode::kAuth};
    do {
      request.code = kCodes[random_.Below(std::size(kCodes))];
    } while (request.code == (one_shot_ ? OpCode::kAddWatch : OpCode::kSetWatches));
    switch (request.code) {
      case OpCode::kExists:
      case OpCode::kGetData:
      case OpCode::kGetChildren:
      case OpCode::kGetChildren2: watch(); break;
      case OpCode::kGetAcl:
      case OpCode::kSync:
      case OpCode::kGetEphemerals:
      case OpCode::kGetAllChildrenNumber: out.Text(path); break;
      case OpCode::kAddWatch: number(path.empty() ? 0 : path.back() & 1); break;
      case OpCode::kRemoveWatches:
      case OpCode::kCheckWatches: number(one_shot_ ? 1 + static_cast<int32_t>(random_.Below(3)) : 3); break;
      case OpCode::kSetWatches:
        out.Long(INT64_MAX);  // nothing was missed but what is there or is not
        for (int list = 0; list < 3; ++list) {
          out.Int(1);
          out.Text(path);
        }
        break;
      case OpCode::kAuth:
        out.Int(0);
        out.Text("digest");
        out.Text(random_.OneIn(2) ? "ann:x" : "bob:y");
        break;
      case OpCode::kMulti:
        request.text = "";
        for (uint64_t left = random_.Below(5); left > 0; --left) {
          static constexpr OpCode kParts[] = {OpCode::kCreate, OpCode::kCreate2, OpCode::kDelete, OpCode::kSetData,
                                              OpCode::kCheck};
          const OpCode part = kParts[random_.Below(std::size(kParts))];
          request.parts.push_back(part);
          out.Int(static_cast<int32_t>(part));
          out.Bool(false);
          out.Int(-1);
          const std::string own = Path();
          request.text += " [" + std::to_string(static_cast<int>(part)) + " " + own + "]";
          Change(part, own, &out, &request.text);
        }
        out.Int(-1);
        out.Bool(true);
        out.Int(-1);
        break;
      default: Change(request.code, path, &out, &request.text); break;
    }
    request.text = std::to_string(static_cast<int>(request.code)) + " " + request.text;
    return request;
  }

 private:
  std::string Path() {
    static constexpr const char* kOdd[] = {"/",     "", "a", "/a/", "//", "/a//b", "/a/.", "/zookeeper", "/zookeeper/quota",
                                           "/a\x01"};
    if (random_.OneIn(25)) return kOdd[random_.Below(std::size(kOdd))];
    std::string path;
    for (uint64_t depth = 1 + random_.Below(3); depth > 0; --depth) {
      path += '/';
      path += static_cast<char>('a' + random_.Below(3));
    }
    return path;
  }
  void Change(OpCode code, const std::string& path, JuteWriter* out, std::string* text) {
    out->Text(path);
    if (code == OpCode::kDelete || code == OpCode::kCheck) return Version(out, text);
    if (code != OpCode::kSetAcl) {
      if (random_.OneIn(8)) {
        out->Null();
      } else {
        out->Text(std::string(random_.Below(20), 'd'));
      }
    }
    if (code == OpCode::kSetData) return Version(out, text);
    Permissions(out, text);
    if (code == OpCode::kSetAcl) return Version(out, text);
    static constexpr int32_t kFlags[] = {0, 0, 0, 1, 2, 3, 9, -1};
    const int32_t flags = code == OpCode::kCreateTtl         ? 5 + static_cast<int32_t>(random_.Below(2))
                          : code == OpCode::kCreateContainer ? 4
                                                             : kFlags[random_.Below(std::size(kFlags))];
    out->Int(flags);
    *text += " flags " + std::to_string(flags);
    if (code == OpCode::kCreateTtl) out->Long(random_.OneIn(10) ? 0 : 1'000'000'000);
  }
  void Version(JuteWriter* out, std::string* text) {
    const auto version = static_cast<int32_t>(random_.Below(4)) - 1;
    out->Int(random_.OneIn(2) ? -1 : version);
    *text += " version " + std::to_string(version) + " or any";
  }
  void Permissions(JuteWriter* out, std::string* text) {
    static const Acl kChoices[] = {{{kAllPermissions, {"world", "anyone"}}},
                                   {{kAllPermissions, {"world", "anyone"}}},
                                   {{kAllPermissions, {"world", "anyone"}}},
                                   {{kAllPermissions, {"auth", ""}}, {kRead, {"world", "anyone"}}},
                                   {{kAllPermissions & ~kDelete, {"world", "anyone"}}},
                                   {{kRead | kCreate | kDelete | kAdmin, {"ip", "127.0.0.0/8"}}},
                                   {{kAllPermissions, {"digest", "ann:+"}}, {kAdmin | kWrite | kDelete, {"world", "anyone"}}},
                                   {{kAllPermissions, {"nobody", "x"}}},
                                   {}};
    const size_t choice = random_.OneIn(3) ? random_.Below(std::size(kChoices)) : 0;
    WriteAcl(kChoices[choice], false, out);
    *text += " acl " + std::to_string(choice);
  }

  const bool one_shot_;
  Random random_;
};

// An answer as text, without what may differ.
class Described {
 public:
  Described(const Request& request, const ClientChannel::Answer& answer, const std::vector<SessionId>& sessions)
      : in_(answer.body), sessions_(sessions) {
    Add(static_cast<int64_t>(answer.error));
    if (answer.error == ZError::kOk) Body(request.code, request.parts);
    if (in_.left() > 0) text_ += " and " + std::to_string(in_.left()) + " bytes";
  }
  const std::string& text() const { return text_; }

 private:
  void Add(int64_t value) { text_ += " " + std::to_string(value); }
  void Text() {
    const auto text = in_.Text();
    text_ += text ? " \"" + std::string(*text) + "\"" : " null";
  }
  void Stat() {
    const int64_t czxid = in_.Long(), mzxid = in_.Long();
    in_.Long();
    in_.Long();
    for (int i = 0; i < 3; ++i) Add(in_.Int());
    const int64_t owner = in_.Long();
    const auto own = std::find(sessions_.begin(), sessions_.end(), owner);
    text_ += own == sessions_.end() ? " owner " + std::to_string(owner) : " client " + std::to_string(own - sessions_.begin());
    Add(in_.Int());
    Add(in_.Int());
    const int64_t pzxid = in_.Long();
    text_ += mzxid == czxid ? " unchanged" : mzxid > czxid ? " changed" : " ?";
    text_ += pzxid == czxid ? " childless" : pzxid > mzxid ? " children last" : pzxid > czxid ? " children" : " ?";
  }
  void Names() {
    std::vector<std::string> names;
    for (size_t left = in_.Count(4); left > 0; --left) names.emplace_back(in_.Text().value_or(""));
    std::sort(names.begin(), names.end());  // the order means nothing
    for (const std::string& name : names) text_ += " " + name;
  }
  void Body(OpCode code, const std::vector<OpCode>& parts) {
    switch (code) {
      case OpCode::kCreate: Text(); break;
      case OpCode::kCreate2:
      case OpCode::kCreateContainer:
      case OpCode::kCreateTtl:
      case OpCode::kGetData:
        Text();
        Stat();
        break;
      case OpCode::kExists:
      case OpCode::kSetData:
      case OpCode::kSetAcl: Stat(); break;
      case OpCode::kGetChildren:
      case OpCode::kGetEphemerals: Names(); break;
      case OpCode::kGetChildren2:
        Names();
        Stat();
        break;
      case OpCode::kGetAcl:
        for (size_t left = in_.Count(12); left > 0; --left) {
          Add(in_.Int());
          Text();
          Text();
        }
        Stat();
        break;
      case OpCode::kSync: Text(); break;
      case OpCode::kAddWatch:
      case OpCode::kGetAllChildrenNumber: Add(in_.Int()); break;
      case OpCode::kMulti:
        for (size_t i = 0; i <= parts.size(); ++i) {
          auto type = static_cast<OpCode>(in_.Int());
          // ZooKeeper 3.8 takes create2 within a multi for create, and answers no stat.
          const bool has_stat = type == OpCode::kCreate2;
          if (has_stat) type = OpCode::kCreate;
          const bool done = in_.Bool();
          Add(static_cast<int64_t>(type));
          Add(in_.Int());
          if (done) break;
          if (static_cast<int32_t>(type) == -1) {
            Add(in_.Int());
          } else {
            Body(type, {});
          }
          const std::string before_stat = text_;
          if (has_stat) Stat();
          text_ = before_stat;
        }
        break;
      default: break;
    }
  }

  JuteReader in_;
  const std::vector<SessionId>& sessions_;
  std::string text_;
};

// One server and its clients, who all do the same as those of the other one.
class Side {
 public:
  explicit Side(net::Endpoint server) : server_(std::move(server)) {}

  Status Connect(int client) {
    clients_[client] = ClientChannel();
    TUSK_TRY(clients_[client].Connect(server_, kTimeoutMs));
    sessions_[client] = clients_[client].session();
    return OkStatus();
  }
  // What the client hears up to the answer.
  Result<std::string> Ask(int client, const Request& request) {
    ClientChannel& one = clients_[client];
    const int32_t xid = one.Add(request.code, [&](JuteWriter& out) { out.Raw(request.body); });
    TUSK_TRY(one.Flush());
    std::vector<std::string> events;
    for (;;) {
      TUSK_ASSIGN(const auto answer, one.Next());
      if (answer.xid == kEventXid) {
        JuteReader in(answer.body);
        const int32_t kind = in.Int();
        in.Int();
        events.push_back("event " + std::to_string(kind) + " " + std::string(in.Text().value_or("")) + "\n");
        continue;
      }
      std::string text;
      std::sort(events.begin(), events.end());  // nodes of an ended session go in any order
      for (const std::string& event : events) text += event;
      text += answer.xid == xid || request.code == OpCode::kAuth ? "answer" : "answer to something else";
      return text + Described(request, answer, sessions_).text();
    }
  }

 private:
  const net::Endpoint server_;
  std::array<ClientChannel, kClients> clients_;
  std::vector<SessionId> sessions_ = std::vector<SessionId>(kClients);
};

// Watches that ZooKeeper before 3.8.4 keeps for who may not read the node: by client, the node's path.
using UnreadableWatches = std::set<std::pair<int, std::string>>;
constexpr const char* kUnreadable = "ZooKeeper before 3.8.4 tells of a node to who may not read it";

// What a client heard, without the events of such watches. Each ends with its event.
std::string WithoutUnreadable(std::string zookeeper, std::string_view tusk, int client, UnreadableWatches* watches) {
  std::erase_if(*watches, [&](const auto& watch) {
    if (watch.first != client) return false;
    for (const char kind : {'1', '2', '3'}) {
      const std::string event = std::string("event ") + kind + " " + watch.second + "\n";
      const size_t at = zookeeper.find(event);
      if (at == std::string::npos) continue;
      if (tusk.find(event) == std::string_view::npos) zookeeper.erase(at, event.size());
      return true;
    }
    return false;
  });
  return zookeeper;
}

// Why two different answers to a request are right, or null.
const char* Explanation(const Request& request, std::string_view zookeeper, std::string_view tusk) {
  // Events come before the answer and are the same.
  const size_t answer = zookeeper.rfind("answer");
  const bool same_events = answer == tusk.rfind("answer") && zookeeper.substr(0, answer) == tusk.substr(0, answer);
  if (request.code == OpCode::kCheckWatches && same_events) {
    if (!request.text.starts_with("17 /")) return "ZooKeeper finds no watch of something that is no path";
    if (zookeeper.ends_with("answer 0")) return "ZooKeeper 3.8 says that a client watches a path when any client does";
  }
  if (request.code == OpCode::kGetAllChildrenNumber && same_events && request.text == "104 ") {
    return "below the empty path ZooKeeper counts the root, too";
  }
  if (request.code == OpCode::kSetWatches && zookeeper.size() > tusk.size() && zookeeper.ends_with(tusk)) {
    return "ZooKeeper 3.8 tells a client that comes back of nodes that it may not read";
  }
  if (request.code == OpCode::kExists && same_events && tusk.ends_with("answer -102")) {
    return kUnreadable;
  }
  return nullptr;
}

int Run(const net::Endpoint& first, const net::Endpoint& second, uint64_t requests, uint64_t seed, size_t show) {
  const auto fail = [](const Status& status) { return cli::Fail("zookeeper_differential", status); };
  Side one(first), two(second);
  for (int client = 0; client < kClients; ++client) {
    for (Side* side : {&one, &two}) {
      if (const Status connected = side->Connect(client); !connected.ok()) return fail(connected);
    }
  }
  Generator generator(seed);
  std::deque<std::string> shown;
  std::map<std::string, uint64_t> explained;
  UnreadableWatches unreadable;
  for (uint64_t i = 0; i < requests; ++i) {
    const int client = generator.Client();
    Request request = generator.Rarely() ? Request{OpCode::kCloseSession, "", "-11"} : generator.Next();
    shown.push_back("client " + std::to_string(client) + ": " + request.text);
    if (shown.size() > show) shown.pop_front();
    auto a = one.Ask(client, request);
    const auto b = two.Ask(client, request);
    if (a.ok() && b.ok()) *a = WithoutUnreadable(*std::move(a), *b, client, &unreadable);
    const char* why = a.ok() && b.ok() && *a != *b ? Explanation(request, *a, *b) : nullptr;
    constexpr std::string_view kExistsOf = "3 ", kWatched = " watch";
    if (why == kUnreadable && request.text.ends_with(kWatched)) {
      unreadable.emplace(client, request.text.substr(kExistsOf.size(), request.text.size() - kExistsOf.size() - kWatched.size()));
    }
    if (why != nullptr) {
      ++explained[why];
    } else if (!a.ok() || !b.ok() || *a != *b) {
      std::printf("request %llu of seed %llu differs; the last ones were\n", static_cast<unsigned long long>(i),
                  static_cast<unsigned long long>(seed));
      for (const std::string& text : shown) std::printf("  %s\n", text.c_str());
      std::printf("%s:\n%s\n%s:\n%s\n", first.ToString().c_str(), a.ok() ? a->c_str() : a.status().message().c_str(),
                  second.ToString().c_str(), b.ok() ? b->c_str() : b.status().message().c_str());
      return cli::kExitFindings;
    }
    if (request.code != OpCode::kCloseSession) continue;
    for (Side* side : {&one, &two}) {
      if (const Status connected = side->Connect(client); !connected.ok()) return fail(connected);
    }
  }
  std::printf("%llu requests of seed %llu: no difference that is not explained\n", static_cast<unsigned long long>(requests),
              static_cast<unsigned long long>(seed));
  for (const auto& [why, times] : explained) std::printf("  %llu: %s\n", static_cast<unsigned long long>(times), why.c_str());
  return 0;
}

}  // namespace
}  // namespace tusk

int main(int argc, char** argv) {
  std::vector<std::string> servers;
  uint64_t requests = 100'000, seed = 1;
  size_t show = 12;
  CLI::App app("The same random requests to two servers of ZooKeeper's protocol.", "zookeeper_differential");
  app.add_option("SERVERS", servers, "Two times host:port")->required()->expected(2);
  app.add_option("--requests", requests, "How many");
  app.add_option("--seed", seed, "Of the requests");
  app.add_option("--show", show, "How many requests before a difference are told");
  if (const auto code = tusk::cli::Parse(app, {argv + 1, argv + argc})) return *code;
  const auto first = tusk::net::ParseEndpoint(servers[0], 2181), second = tusk::net::ParseEndpoint(servers[1], 2181);
  if (!first.ok()) return tusk::cli::Fail("zookeeper_differential", first.status());
  if (!second.ok()) return tusk::cli::Fail("zookeeper_differential", second.status());
  return tusk::Run(*first, *second, requests, seed, show);
}
