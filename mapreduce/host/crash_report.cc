#include "mapreduce/host/crash_report.h"

#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

#include <array>
#include <climits>
#include <cstring>

#include "common/storage/disk.h"
#include "mapreduce/task/map_failure.h"

namespace tusk::mr {
namespace {

constexpr size_t kMaxReportBytes = 1024;

// A handler can use nothing that must be allocated.
std::array<char, PATH_MAX> crash_path{};
std::array<char, 64 << 10> handler_stack{};  // of its own: the crash may be a stack that overflowed

void Report(int) {
  const RecordPlace* place = RecordPlace::current;
  if (place == nullptr) return;
  std::array<char, kMaxReportBytes> text{};
  place->Write(text.data(), text.size());
  const int fd = ::open(crash_path.data(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);
  if (fd < 0) return;
  if (::write(fd, text.data(), std::strlen(text.data())) < 0) ::unlink(crash_path.data());
  ::close(fd);
}

}  // namespace

void ReportCrashes(const std::string& directory) {
  const std::string path = storage::JoinPath(directory, kCrashFile);
  if (path.size() >= crash_path.size()) return;
  const bool heard = crash_path[0] != '\0';  // for the attempt before
  std::memcpy(crash_path.data(), path.c_str(), path.size() + 1);
  if (heard) return;
  stack_t stack{};
  stack.ss_sp = handler_stack.data();
  stack.ss_size = handler_stack.size();
  ::sigaltstack(&stack, nullptr);
  struct sigaction action {};
  action.sa_handler = Report;
  action.sa_flags = static_cast<int>(SA_RESETHAND) | SA_ONSTACK;  // the second time the signal ends the process
  for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT}) ::sigaction(signal, &action, nullptr);
}

std::string TakeCrashReport(const std::string& directory) {
  const std::string path = storage::JoinPath(directory, kCrashFile);
  const auto text = storage::ReadFile(storage::Disk::Posix(), path, kMaxReportBytes);
  if (!text.ok()) return "";
  ::unlink(path.c_str());
  return *text;
}

}  // namespace tusk::mr
