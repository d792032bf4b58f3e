#include "tests/faults/chaos/coordination/znode_client.h"

#include <algorithm>
#include <charconv>
#include <set>
#include <thread>

#include "common/base/try.h"

namespace tusk::chaos {
namespace {

using coordination::JuteReader;
using coordination::JuteWriter;
using coordination::OpCode;
using coordination::ZError;
using linearizability::Call;
using linearizability::kNever;
using std::chrono::milliseconds;

constexpr milliseconds kAnswerPatience{700};
constexpr milliseconds kPause{10};
constexpr int32_t kLongSessionMs = 20'000;  // longer than any fault
constexpr int64_t kBurst = 10;
constexpr int64_t kValuesOfAClient = 1'000'000'000;

// How often each is chosen, of 100.
struct Choice {
  Call call;
  uint64_t weight;
};
constexpr Choice kChoices[] = {{Call::kGet, 42},     {Call::kSet, 28},        {Call::kCreate, 8}, {Call::kDelete, 5},
                               {Call::kAddChild, 5}, {Call::kRemoveChild, 5}, {Call::kList, 4},   {Call::kExists, 3}};

bool TellsVersion(Call call) { return call == Call::kGet || call == Call::kExists || call == Call::kSet; }

OpCode CodeOf(Call call) {
  switch (call) {
    case Call::kCreate:
    case Call::kAddChild: return OpCode::kCreate;
    case Call::kDelete:
    case Call::kRemoveChild: return OpCode::kDelete;
    case Call::kSet: return OpCode::kSetData;
    case Call::kGet: return OpCode::kGetData;
    case Call::kExists: return OpCode::kExists;
    case Call::kList: return OpCode::kGetChildren;
  }
  return OpCode::kPing;
}

int64_t ToNumber(std::string_view text) {
  int64_t number = -1;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

linearizability::Operation::Answer ReadAnswer(Call call, const coordination::ClientChannel::Answer& from) {
  linearizability::Operation::Answer answer{.error = from.error, .zxid = from.zxid};
  if (from.error != ZError::kOk) return answer;
  JuteReader in(from.body);
  if (call == Call::kList) {
    for (size_t left = in.Count(sizeof(int32_t)); left > 0; --left)
      answer.children |= uint64_t{1} << ToNumber(in.Text().value_or(""));
  }
  if (call == Call::kGet) answer.value = ToNumber(in.Text().value_or(""));
  if (TellsVersion(call)) {
    const coordination::Stat stat = coordination::ReadStat(&in);
    answer.version = stat.version;
    if (call != Call::kSet) answer.mzxid = stat.mzxid;
  }
  return answer;
}

}  // namespace

ZnodeClient::ZnodeClient(const ClientOptions& options, int number, uint64_t seed)
    : options_(options),
      number_(number),
      random_(seed),
      channel_(kAnswerPatience),
      next_value_(number * kValuesOfAClient),
      versions_(static_cast<size_t>(options.znodes)) {}

int64_t ZnodeClient::Now() const {
  return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::steady_clock::now() - options_.epoch).count();
}

Status ZnodeClient::Connect() {
  const coordination::SessionId session = channel_.session();
  const std::string password = session == 0 ? std::string(16, '\0') : channel_.password();
  Channel next(kAnswerPatience);
  const Status connected =
      next.Connect(options_.servers[random_.Below(options_.servers.size())], kLongSessionMs, session, password);
  if (connected.code() == Code::kFailedPrecondition) channel_ = Channel(kAnswerPatience);  // the session has ended; a new one
  TUSK_TRY(connected);
  channel_ = std::move(next);
  sessions_ += session == 0 ? 1 : 0;
  return OkStatus();
}

void ZnodeClient::Run(const std::atomic<bool>& stop) {
  while (!stop) {
    if (!connected_) {
      connected_ = Connect().ok();
      if (!connected_) std::this_thread::sleep_for(kPause);
      continue;
    }
    // Now and then it moves to another server without need.
    connected_ = !random_.OneIn(300) && (random_.OneIn(60) ? SendBurst() : Carry(Choose())).ok();
  }
}

ZnodeClient::Operation ZnodeClient::Choose() {
  Operation operation;
  uint64_t number = random_.Below(100);
  for (const Choice& choice : kChoices) {
    operation.call = choice.call;
    if (number < choice.weight) break;
    number -= choice.weight;
  }
  const size_t znode = random_.Below(versions_.size());
  operation.session = channel_.session();
  operation.znode = options_.prefix + std::to_string(znode);
  operation.plain = operation.call == Call::kGet && random_.OneIn(2);
  if (operation.call == Call::kAddChild || operation.call == Call::kRemoveChild) {
    operation.value = static_cast<int64_t>(random_.Below(4));
  } else if (!IsRead(operation.call)) {
    operation.value = ++next_value_;
    if (operation.call != Call::kCreate && random_.OneIn(2)) operation.version = versions_[znode];
  }
  return operation;
}

void ZnodeClient::Send(const Operation& operation) {
  if (IsRead(operation.call) && !operation.plain) {
    channel_.Add(OpCode::kSync, [&](JuteWriter& out) { out.Text(operation.znode); });
  }
  channel_.Add(CodeOf(operation.call), [&](JuteWriter& out) {
    const bool child = operation.call == Call::kAddChild || operation.call == Call::kRemoveChild;
    const std::string path = operation.znode + (child ? "/" + std::to_string(operation.value) : "");
    if (CodeOf(operation.call) == OpCode::kCreate) return coordination::FillCreate(out, path, std::to_string(operation.value));
    out.Text(path);
    if (IsRead(operation.call)) return out.Bool(false);
    if (operation.call == Call::kSet) out.Text(std::to_string(operation.value));
    out.Int(operation.version);
  });
}

Status ZnodeClient::Carry(Operation operation) {
  Send(operation);
  operation.begin = Now();
  const auto answer = [&]() -> Result<Channel::Answer> {
    TUSK_TRY(channel_.Flush());
    if (IsRead(operation.call) && !operation.plain) {
      TUSK_ASSIGN(const Channel::Answer synced, channel_.Next());
      if (synced.error != ZError::kOk) return Unavailable("no sync");
    }
    return channel_.Next();
  }();
  if (!answer.ok()) {
    if (!IsRead(operation.call)) history_.push_back(std::move(operation));
    return answer.status();
  }
  // Refused before it could change anything.
  if (answer->error == ZError::kSessionExpired) return Unavailable("the session has ended");
  operation.end = Now();
  operation.answer = ReadAnswer(operation.call, *answer);
  if (operation.answer.error == ZError::kOk && TellsVersion(operation.call)) {
    const auto znode = static_cast<size_t>(ToNumber(std::string_view(operation.znode).substr(options_.prefix.size())));
    versions_[znode] = operation.answer.version;
  }
  history_.push_back(std::move(operation));
  return OkStatus();
}

// --- Changes that are sent together

Status ZnodeClient::SendBurst() {
  const auto create = [&](const std::string& path) {
    channel_.Add(OpCode::kCreate, [&](JuteWriter& out) { coordination::FillCreate(out, path, ""); });
  };
  Burst burst;
  create(BurstPath());  // exists already, but for the first time
  for (; burst.sent < kBurst; ++burst.sent) {
    create(BurstPath() + "/" + std::to_string(bursts_.size()) + "-" + std::to_string(burst.sent));
  }
  const auto read = [&]() -> Status {
    TUSK_TRY(channel_.Flush());
    TUSK_TRY(channel_.Next().status());
    for (; burst.answered < kBurst; ++burst.answered) {
      TUSK_ASSIGN(const Channel::Answer answer, channel_.Next());
      if (answer.error != ZError::kOk) return Unavailable("not created");
    }
    return OkStatus();
  };
  const Status done = read();
  bursts_.push_back(burst);
  return done;
}

uint64_t ZnodeClient::sent_in_bursts() const { return bursts_.size() * kBurst; }

Status ZnodeClient::CheckBursts(Channel& channel) const {
  if (bursts_.empty()) return OkStatus();
  channel.Add(OpCode::kSync, [&](JuteWriter& out) { out.Text("/"); });
  channel.Add(OpCode::kGetChildren, [&](JuteWriter& out) {
    out.Text(BurstPath());
    out.Bool(false);
  });
  TUSK_TRY(channel.Flush());
  TUSK_TRY(channel.Next().status());
  TUSK_ASSIGN(const Channel::Answer answer, channel.Next());
  std::vector<std::set<int64_t>> found(bursts_.size());
  JuteReader in(answer.body);
  for (size_t left = answer.error == ZError::kOk ? in.Count(sizeof(int32_t)) : 0; left > 0; --left) {
    const std::string_view name = in.Text().value_or("");
    found[static_cast<size_t>(ToNumber(name))].insert(ToNumber(name.substr(name.find('-') + 1)));
  }
  for (size_t i = 0; i < bursts_.size(); ++i) {
    const auto there = static_cast<int64_t>(found[i].size());
    const std::string burst = "burst " + std::to_string(i) + " of " + BurstPath();
    if (there < bursts_[i].answered) {
      return Corruption(burst + ": " + std::to_string(bursts_[i].answered) + " changes were answered, " + std::to_string(there) +
                        " happened");
    }
    if (there > 0 && *found[i].rbegin() != there - 1) {
      return Corruption(burst + ": change " + std::to_string(*found[i].rbegin()) +
                        " happened, but not all that the same connection sent before it");
    }
  }
  return OkStatus();
}

Status ZnodeClient::DeleteBursts(Channel& channel) const {
  for (size_t i = 0; i < bursts_.size(); ++i) {
    for (int64_t change = 0; change < kBurst; ++change) {
      channel.Add(OpCode::kDelete, [&](JuteWriter& out) {
        out.Text(BurstPath() + "/" + std::to_string(i) + "-" + std::to_string(change));
        out.Int(-1);
      });
    }
  }
  TUSK_TRY(channel.Flush());
  for (uint64_t left = sent_in_bursts(); left > 0; --left) TUSK_TRY(channel.Next().status());
  return OkStatus();
}

}  // namespace tusk::chaos
