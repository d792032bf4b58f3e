#include "coordination/command/guarded_command.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <thread>

#include "common/base/try.h"
#include "common/process/exit_status.h"
#include "common/process/spawn.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::milliseconds kChildPoll{50};
constexpr int kPollsToEnd = 100;  // that a command has to end by itself
constexpr std::array kEnding = {SIGTERM, SIGHUP, SIGINT};

std::atomic<int> received = 0;
static_assert(std::atomic<int>::is_always_lock_free);  // a signal's handler writes it

// Whether Ctrl-C at the terminal reaches this process and the command alike.
bool TerminalSpeaksToUs() {
  const int terminal = ::open("/dev/tty", O_RDONLY | O_CLOEXEC | O_NOCTTY);
  if (terminal < 0) return false;
  const bool ours = ::tcgetpgrp(terminal) == ::getpgrp();
  ::close(terminal);
  return ours;
}

pid_t ParentOf(pid_t process) {
  std::ifstream file("/proc/" + std::to_string(process) + "/stat");
  const std::string text((std::istreambuf_iterator<char>(file)), {});
  const size_t name_end = text.rfind(')');  // the name may have anything in it
  pid_t parent = 0;
  if (name_end != std::string::npos && name_end + 4 < text.size()) {
    std::from_chars(text.data() + name_end + 4, text.data() + text.size(), parent);
  }
  return parent;
}

// All processes that this one or its descendants have started, but for `others` and theirs.
std::set<pid_t> Descendants(const std::set<pid_t>& others) {
  std::multimap<pid_t, pid_t> children;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator("/proc", error)) {
    const std::string name = entry.path().filename();
    pid_t process = 0;
    const auto [end, bad] = std::from_chars(name.data(), name.data() + name.size(), process);
    if (bad == std::errc() && end == name.data() + name.size()) children.emplace(ParentOf(process), process);
  }
  std::set<pid_t> found;
  for (std::vector<pid_t> open = {::getpid()}; !open.empty();) {
    const auto [begin, end] = children.equal_range(open.back());
    open.pop_back();
    for (auto child = begin; child != end; ++child) {
      if (!others.contains(child->second) && found.insert(child->second).second) open.push_back(child->second);
    }
  }
  return found;
}

}  // namespace

GuardedCommand::GuardedCommand() : others_(Descendants({})) {
  received = 0;
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  ::signal(SIGCHLD, SIG_DFL);  // who ignores it never hears of a child's end
  for (size_t i = 0; i < kEnding.size(); ++i) {
    before_[i] = ::signal(kEnding[i], [](int number) {
      int none = 0;
      received.compare_exchange_strong(none, number);
    });
    if (before_[i] == SIG_IGN) ::signal(kEnding[i], SIG_IGN);  // nohup
  }
}

GuardedCommand::~GuardedCommand() {
  End();
  for (size_t i = 0; i < kEnding.size(); ++i) ::signal(kEnding[i], before_[i]);
}

Result<std::unique_ptr<GuardedCommand>> GuardedCommand::Start(const std::vector<std::string>& command) {
  std::unique_ptr<GuardedCommand> started(new GuardedCommand());
  TUSK_ASSIGN(started->child_,
              process::Spawn({.arguments = command, .lookup = process::Lookup::kLikeShell, .kill_with_parent = true}));
  return started;
}

std::optional<int> GuardedCommand::Poll() {
  // The command decides what Ctrl-C means, if it hears of it.
  if (received == SIGINT && ::getpgid(child_) == ::getpgrp() && TerminalSpeaksToUs()) received = 0;
  if (received != 0) return End();
  int status = 0;
  for (pid_t ended = 0; (ended = ::waitpid(-1, &status, WNOHANG)) > 0;) {
    others_.erase(ended);
    if (ended != child_) continue;  // it had lost its parent
    child_ = 0;
    return process::ExitStatus::FromWaitStatus(status).shell_code();
  }
  std::this_thread::sleep_for(kChildPoll);
  return std::nullopt;
}

std::optional<int> GuardedCommand::End() {
  std::set<pid_t> told;
  for (int poll = 0; child_ != 0; ++poll) {
    const std::set<pid_t> left = Descendants(others_);
    for (const pid_t process : left) {
      // What the command starts now cleans up for it; what has lost its parent was started while the others were told.
      const bool is_late = poll > 0 && ParentOf(process) != ::getpid();
      if (poll >= kPollsToEnd) {
        ::kill(process, SIGKILL);
      } else if (!is_late && told.insert(process).second) {
        ::kill(process, SIGTERM);
      }
    }
    for (pid_t ended = 0; (ended = ::waitpid(-1, nullptr, WNOHANG)) > 0;) others_.erase(ended);
    if (left.empty()) child_ = 0;
    std::this_thread::sleep_for(kChildPoll);
  }
  return received == 0 ? std::nullopt : std::optional(128 + received);
}

}  // namespace tusk::coordination
