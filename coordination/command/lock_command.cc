#include "coordination/command/lock_command.h"

#include <unistd.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <optional>

#include "common/base/time_text.h"
#include "common/base/try.h"
#include "common/cli/duration_flag.h"
#include "coordination/client/lock.h"
#include "coordination/client/native_client.h"
#include "coordination/command/guarded_command.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::milliseconds kFollowWait{30'000};
constexpr int kPollsToLook = 20;  // whether the lock is still there
constexpr const char* kFence = "TUSK_FENCE";

struct LockFlags {
  std::string path, who;
  double delay_seconds = 0;
  std::vector<std::string> command;
};

Result<NativeClient::Options> FindNative(Client& client, const std::string& auth) {
  NativeClient::Options options;
  if (IsZooKeeper(client.servers())) {
    options.members = client.servers();
  } else {
    TUSK_ASSIGN(const auto coordinators, FindCoordinators(client));
    for (const net::Endpoint& one : coordinators) options.members += (options.members.empty() ? "" : ",") + one.ToString();
  }
  if (!auth.empty()) options.auth = {auth};
  return options;
}

std::string DefaultWho() {
  std::array<char, 256> host{};
  ::gethostname(host.data(), host.size() - 1);
  return std::string(host.data()) + " process " + std::to_string(::getpid());
}

// The command's exit code. An error: the lock was lost, and the command ended.
Result<int> RunWhileHeld(Lock& lock, const std::vector<std::string>& command) {
  ::setenv(kFence, (lock.path() + "@" + std::to_string(lock.epoch())).c_str(), 1);
  TUSK_ASSIGN(const auto guarded, GuardedCommand::Start(command));
  for (int poll = 1;; ++poll) {
    if (const std::optional<int> code = guarded->Poll()) return *code;
    const Status held = poll % kPollsToLook == 0 ? lock.Held() : lock.Alive();
    if (!held.ok()) {
      if (const std::optional<int> code = guarded->End()) return *code;  // it was to end anyway
      return Aborted("the lock " + lock.path() + " is lost and " + command[0] + " was ended: " + held.message());
    }
  }
}

Lock::Options OptionsOf(const LockFlags& flags) {
  return {.who = flags.who.empty() ? DefaultWho() : flags.who,
          .delay = std::chrono::milliseconds(static_cast<int64_t>(flags.delay_seconds * 1000))};
}

Result<int> TakeAndRun(const NativeClient::Options& options, const LockFlags& flags) {
  TUSK_ASSIGN(const auto native, NativeClient::Connect(options));
  TUSK_ASSIGN(const auto lock, Lock::Take(*native, flags.path, OptionsOf(flags)));
  return RunWhileHeld(*lock, flags.command);
}

Result<int> RunLock(Client& client, const std::string& auth, const LockFlags& flags) {
  TUSK_ASSIGN(const NativeClient::Options options, FindNative(client, auth));
  return TakeAndRun(options, flags);
}

Result<int> PrintElected(Client& client, const std::string& auth, const std::string& path) {
  TUSK_ASSIGN(const auto native, ConnectNative(client, auth));
  TUSK_ASSIGN(const Explanation why, native->Why(path));
  if (why.holders.empty() || why.holders[0].session == 0) return NotFound("nobody is elected at " + path);
  std::printf("%s\n", why.holders[0].data.c_str());
  return 0;
}

// Stands again when it has lost the office, until the command ends by itself.
Result<int> RunElected(Client& client, const std::string& auth, const LockFlags& flags) {
  if (flags.command.empty()) return PrintElected(client, auth, flags.path);
  // Once: `client` has no session any more when the command has run for a while.
  TUSK_ASSIGN(const NativeClient::Options options, FindNative(client, auth));
  for (;;) {
    const Result<int> ended = TakeAndRun(options, flags);
    const Code code = ended.status().code();
    if (code != Code::kAborted && code != Code::kUnavailable && code != Code::kFailedPrecondition) return ended;
    std::fprintf(stderr, "tusk coord elect: %s; standing again\n", ended.status().message().c_str());
  }
}

// --- Why

std::string SpanText(int64_t ms) {
  std::array<char, 32> text{};
  if (ms < 120'000) {
    std::snprintf(text.data(), text.size(), "%.1f s", static_cast<double>(ms) / 1000);
  } else {
    std::snprintf(text.data(), text.size(), "%lld min", static_cast<long long>(ms / 60'000));
  }
  return text.data();
}

std::string SessionText(SessionId session, const std::string& address) {
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "session 0x%llx", static_cast<unsigned long long>(session));
  return text.data() + (address.empty() ? "" : " from " + address);
}

std::string EndText(const PastHold& hold) {
  switch (hold.end) {
    case HoldEnd::kReleased: return "released it";
    case HoldEnd::kDeleted: return "lost it: somebody else deleted " + hold.path;
    case HoldEnd::kClosed: return "ended its session";
    case HoldEnd::kExpired: return "lost it: its session expired after " + SpanText(hold.silent_ms) + " of silence";
  }
  return "lost it";
}

std::string ReasonText(const ElectionRecord& note) {
  const std::string last = note.previous == note.leader ? "it had led before, and" : note.previous;
  switch (note.reason) {
    case LeaderReason::kFirst: return "it had started, and heard no leader";
    case LeaderReason::kSilence: return last + " had not been heard for " + SpanText(note.silent_ms);
    case LeaderReason::kHandedOver: return last + " had asked it to take over";
    case LeaderReason::kAlone: return "it is the only one";
  }
  return "";
}

Result<int> RunWhy(Client& client, const std::string& auth, const std::string& path) {
  TUSK_ASSIGN(const auto native, ConnectNative(client, auth));
  TUSK_ASSIGN(const Explanation why, native->Why(path));
  for (const Holder& holder : why.holders) {
    if (holder.session == 0) {
      std::printf("nobody can have %s before %s: its holder's session expired, and the lock-delay is not over\n",
                  holder.path.c_str(), TimeText(holder.free_ms).c_str());
      continue;
    }
    std::printf("%s is held since %s by %s%s; epoch %lld\n", holder.path.c_str(), TimeText(holder.since_ms).c_str(),
                SessionText(holder.session, holder.address).c_str(),
                holder.data.empty() ? "" : (" (" + holder.data + ")").c_str(), static_cast<long long>(holder.epoch));
  }
  if (why.holders.empty()) std::printf("nobody holds %s\n", path.c_str());
  if (why.waiting > 0) std::printf("%llu more wait, or are there too\n", static_cast<unsigned long long>(why.waiting));
  if (!why.past.empty()) std::printf("before:\n");
  for (const PastHold& hold : why.past) {
    std::printf("  %s  %s, which had it for %s, %s\n", TimeText(hold.ended_ms).c_str(),
                SessionText(hold.session, hold.address).c_str(), SpanText(hold.ended_ms - hold.created_ms).c_str(),
                EndText(hold).c_str());
  }
  if (why.known_since_ms != 0) std::printf("  what was before %s is not known\n", TimeText(why.known_since_ms).c_str());
  if (!why.leaders.empty()) std::printf("coordinators that led:\n");
  for (const ElectionRecord& note : why.leaders) {
    std::printf("  %s  %s: %s\n", TimeText(note.time_ms).c_str(), note.leader.c_str(), ReasonText(note).c_str());
  }
  return 0;
}

}  // namespace

Result<std::unique_ptr<NativeClient>> ConnectNative(Client& client, const std::string& auth) {
  TUSK_ASSIGN(const NativeClient::Options options, FindNative(client, auth));
  return NativeClient::Connect(options);
}

Result<Fence> ParseFence(const std::string& text) {
  const size_t at = text.rfind('@');
  char* end = nullptr;
  const int64_t epoch = at == std::string::npos ? 0 : std::strtoll(text.c_str() + at + 1, &end, 10);
  if (epoch <= 0 || *end != '\0') return InvalidArgument("the fence \"" + text + "\" is not PATH@EPOCH, as in $TUSK_FENCE");
  return Fence{text.substr(0, at), epoch};
}

Result<OperationResult> ChangeNatively(Client& client, const std::string& auth, const std::string& fence,
                                       const Operation& operation) {
  Fence lock;
  std::vector<Operation> operations;
  if (!fence.empty()) {
    TUSK_ASSIGN(lock, ParseFence(fence));
    operations.push_back(IfHeld(lock.lock, lock.epoch));
  }
  TUSK_ASSIGN(const auto native, ConnectNative(client, auth));
  operations.push_back(operation);
  TUSK_ASSIGN(Changed changed, native->Change(operations));
  return std::move(changed.results.back());
}

Status PrintChangesSince(Client& client, const std::string& auth, const std::string& path, bool below, int64_t since) {
  static constexpr const char* kKinds[] = {"", "created", "deleted", "changed", "children"};
  TUSK_ASSIGN(const auto native, ConnectNative(client, auth));
  for (;;) {
    TUSK_ASSIGN(const Followed followed, native->Follow({{path, below}}, since, kFollowWait));
    for (const auto& change : followed.changes) {
      const auto kind = static_cast<size_t>(change.kind);
      std::printf("%-9s %s  %lld\n", kind < std::size(kKinds) ? kKinds[kind] : "", change.path.c_str(),
                  static_cast<long long>(change.zxid));
    }
    std::fflush(stdout);
    since = followed.up_to;
  }
}

void AddLockCommands(CLI::App& app, const std::string& auth, const std::function<void(CoordAction)>& choose) {
  const auto flags = std::make_shared<LockFlags>();
  const auto add = [&](const char* name, const char* help, auto action) {
    CLI::App* const command = app.add_subcommand(name, help);
    command->add_option("PATH", flags->path, "Of a znode, from /")->required();
    command->callback([choose, action, flags, &auth] {
      choose([action, flags, &auth](Client& client) -> Result<int> { return action(client, auth, *flags); });
    });
    return command;
  };
  const auto add_queue = [&](const char* name, const char* help, auto action) {
    CLI::App* const command = add(name, help, action);
    command->add_option("--name", flags->who, "Of this holder, for others; default: host and process");
    cli::AddDuration(*command, "--delay", flags->delay_seconds, cli::kInSeconds,
                     "Lock delay: for how long nobody gets the lock after the session expires")
        ->check(CLI::Range(0.0, kMaxLockDelayMillis / 1000.0));
    return command->add_option("COMMAND", flags->command, "And its arguments; it finds the lock's fence in $TUSK_FENCE");
  };
  add_queue("lock", "Runs a command while nobody else holds this lock", RunLock)->required();
  add_queue("elect", "Elects one candidate to run a command, and another if it fails; without a command, prints the leader",
            RunElected);
  add("why", "Who holds a lock, or what else a session has; how it was lost before; why the leader changed",
      [](Client& client, const std::string& secret, const LockFlags& given) { return RunWhy(client, secret, given.path); });
}

}  // namespace tusk::coordination
