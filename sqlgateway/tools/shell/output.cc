#include "sqlgateway/tools/shell/output.h"

#include <signal.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>

#include "common/base/try.h"
#include "common/process/shell_command.h"

namespace tusk::sql::shell {
namespace {

constexpr size_t kEnough = 64 << 10;

std::string PagerCommand() {
  for (const char* variable : {"PSQL_PAGER", "PAGER"}) {
    if (const char* command = std::getenv(variable); command != nullptr) return command;
  }
  return process::RunShellCommand("command -v less >/dev/null 2>&1") ? "less -S" : "more";
}

}  // namespace

void IgnoreClosedPipes(bool ignore) { ::signal(SIGPIPE, ignore ? SIG_IGN : SIG_DFL); }

TerminalSize SizeOfTerminal() {
  winsize size{};
  if (::isatty(STDOUT_FILENO) == 0) return {};
  if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_col == 0) return {24, 80};
  return {size.ws_row, size.ws_col};
}

Output::~Output() {
  (void)End();  // nobody is left who could be told
  (void)Redirect("");
}

Status Output::Redirect(const std::string& target) {
  TUSK_TRY(Send());
  if (target_ != nullptr) {
    if (target_is_command_) {
      process::CloseShellPipe(target_);
      IgnoreClosedPipes(false);
    } else if (std::fclose(target_) != 0) {
      target_ = nullptr;
      return FromErrno(errno, "cannot write the file of \\o");
    }
    target_ = nullptr;
  }
  if (target.empty()) return OkStatus();
  target_is_command_ = target.starts_with('|');
  target_ = target_is_command_ ? process::OpenShellPipe(target.substr(1), process::PipeDirection::kToCommand)
                               : std::fopen(target.c_str(), "we");
  if (target_ == nullptr) return FromErrno(errno, "cannot open " + target);
  if (target_is_command_) IgnoreClosedPipes(true);
  return OkStatus();
}

void Output::Begin() { undecided_ = use_pager_ && target_ == nullptr && SizeOfTerminal().rows > 0; }

Status Output::End() {
  undecided_ = false;
  const Status status = Send();
  ClosePager();
  return status;
}

void Output::ClosePager() {
  if (pager_ == nullptr) return;
  process::CloseShellPipe(pager_);
  pager_ = nullptr;
  IgnoreClosedPipes(false);
}

Status Output::Write(std::string_view text) {
  text_.append(text);
  if (undecided_ && static_cast<size_t>(std::count(text_.begin(), text_.end(), '\n')) >= SizeOfTerminal().rows) {
    undecided_ = false;
    if (const std::string command = PagerCommand(); !command.empty()) {
      pager_ = process::OpenShellPipe(command, process::PipeDirection::kToCommand);
      if (pager_ != nullptr) IgnoreClosedPipes(true);
    }
  }
  return text_.size() >= kEnough ? Flush() : OkStatus();
}

Status Output::Flush() { return undecided_ ? OkStatus() : Send(); }

Status Output::Send() {
  if (text_.empty()) return OkStatus();
  FILE* file = pager_ != nullptr ? pager_ : target_ != nullptr ? target_ : stdout;
  const bool sent = std::fwrite(text_.data(), 1, text_.size(), file) == text_.size() && std::fflush(file) == 0;
  const int error = errno;
  text_.clear();
  if (sent) return OkStatus();
  std::clearerr(file);
  if (error == EPIPE) return Status(Code::kCancelled, "nobody reads the result any more");
  return FromErrno(error, "cannot write the result");
}

}  // namespace tusk::sql::shell
