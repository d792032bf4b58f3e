#include "cluster/doctor/support_bundle.h"

#include <fcntl.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "cluster/doctor/gather.h"
#include "cluster/launcher/process.h"
#include "cluster/logs/all_logs.h"
#include "cluster/net/ask.h"
#include "common/base/clock.h"
#include "common/base/time_text.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "common/cli/command_line.h"
#include "common/process/exit_status.h"
#include "common/storage/temporary_files.h"
#include "dfs/protocol/user_path.h"

namespace tusk::cluster {
namespace {

constexpr char kBundle[] = "tusk support-bundle";
constexpr std::chrono::milliseconds kBundleTimeout{3'000};
constexpr const char* kPages[] = {
    "/readyz", "/status.json", "/metrics", "/network/host.json", "/network/peers.json", "/network/sockets.json"};
constexpr const char* kKernelFiles[] = {"/proc/meminfo",     "/proc/loadavg",         "/proc/cpuinfo",     "/proc/mounts",
                                        "/proc/self/limits", "/proc/net/snmp",        "/proc/net/netstat", "/proc/net/sockstat",
                                        "/proc/pressure/io", "/proc/pressure/memory", "/proc/pressure/cpu"};

namespace fs = std::filesystem;

// A folder that goes with this object.
Status WriteBundleFile(const fs::path& path, const std::string& text) {
  std::error_code error;
  fs::create_directories(path.parent_path(), error);
  std::ofstream file(path, std::ios::binary);
  file << text;
  file.close();
  return file ? OkStatus() : FromErrno(errno, "cannot write " + path.string());
}

std::string FileName(std::string text) {
  std::ranges::replace(text, '/', '-');
  while (text.starts_with('-')) text.erase(0, 1);
  return text;
}

std::string ConfigText(const config::Config& config) {
  std::string text;
  for (const auto& setting : config.Show()) {
    const bool hidden = IsSecret(setting.name) && !setting.value.empty();
    text += setting.name + " = " + (hidden ? "(hidden)" : setting.value) + "    # " + setting.origin + "\n";
  }
  return text;
}

std::string MachineText() {
  std::ostringstream text;
  utsname name{};
  if (::uname(&name) == 0) text << name.sysname << " " << name.release << " " << name.version << " " << name.machine << "\n";
  for (const char* path : kKernelFiles) {
    std::ifstream file(path);
    if (file) text << "\n== " << path << "\n" << file.rdbuf();
    text.clear();  // an empty file is a failure of <<
  }
  return text.str();
}

Status WriteDaemons(const std::vector<DaemonFacts>& daemons, const fs::path& folder) {
  std::vector<Question> questions;
  std::vector<Member> members;
  for (const DaemonFacts& daemon : daemons) {
    members.push_back(daemon.member);
    for (const char* page : kPages) questions.push_back({daemon.member.PagesEndpoint(), page});
  }
  const std::vector<Reply> replies = AskAll(questions, kBundleTimeout);
  const std::vector<DaemonLog> logs = ReadLogs(members, {.level = 'D', .most = 5'000});
  size_t next = 0;
  for (size_t i = 0; i < members.size(); ++i) {
    const fs::path place = folder / "daemons" / FileName(members[i].name);
    for (const char* page : kPages) {
      const Reply& reply = replies[next++];
      TUSK_TRY(WriteBundleFile(place / FileName(page), reply.status.ok() ? reply.answer.body : reply.status.message() + "\n"));
    }
    std::string text = logs[i].failure;
    for (const LogLine& line : logs[i].lines) {
      text += TimeText(line.micros / 1000, "%Y-%m-%dT%H:%M:%SZ", true) + " " + line.level + " " + line.source + "] " +
              line.message + "\n";
    }
    TUSK_TRY(WriteBundleFile(place / "log", text));
  }
  return OkStatus();
}

Status Pack(const fs::path& parent, const std::string& name, const std::string& output) {
  const std::string log = parent / "tar.log";
  TUSK_ASSIGN(const pid_t tar, Process::Start("/bin/tar", {"-czf", output, "-C", parent.string(), name}, log));
  TUSK_ASSIGN(const process::ExitStatus ended, process::Wait(tar));
  if (ended.succeeded()) return OkStatus();
  return IoError("cannot write " + output + ": tar " + Process::DescribeEnd(ended) + ": " + LogTail(log, 2));
}

Status WriteBundle(const config::Config& config, const std::string& output, const std::string& name) {
  TUSK_ASSIGN(const auto parent, storage::TemporaryDirectory::Make("tusk-support."));
  const fs::path folder = fs::path(parent.path()) / name;
  const ClusterFacts facts = Gather(config, kBundleTimeout);
  const std::vector<Finding> findings = Diagnose(facts);
  TUSK_TRY(WriteBundleFile(folder / "doctor.txt", FindingsText(findings, "Nothing is wrong.")));
  TUSK_TRY(WriteBundleFile(folder / "doctor.json", FindingsJson(findings) + "\n"));
  TUSK_TRY(WriteBundleFile(folder / "settings.txt", ConfigText(config)));
  TUSK_TRY(WriteBundleFile(folder / "machine.txt", MachineText()));
  TUSK_TRY(WriteDaemons(facts.daemons, folder));
  return Pack(parent.path(), name, output);
}

}  // namespace

bool IsSecret(std::string_view setting) {
  static constexpr std::string_view kWords[] = {"secret", "password", "digest", "token"};
  return std::ranges::any_of(kWords, [&](std::string_view word) { return setting.find(word) != std::string_view::npos; });
}

int RunSupportBundle(const std::vector<std::string>& arguments, const config::Config& config) {
  const std::string name = "tusk-support-" + TimeText(Clock::System().WallMillis(), "%Y%m%d-%H%M%S");
  std::string output = name + ".tar.gz";
  CLI::App app(
      "Writes one file to send with a support request: what `tusk doctor` says, settings without secrets, and of each daemon its "
      "status, metrics, "
      "connections and log.\n\nLogs name users, paths and statements of SQL: look into it before you give it away.",
      kBundle);
  app.add_option("-o,--output", output, "The file; by default tusk-support-DATE-TIME.tar.gz");
  app.footer("Example:\n  tusk support-bundle -o /tmp/for-support.tar.gz && tar -tzf /tmp/for-support.tar.gz");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  const auto path = dfs::LocalPath(output);
  if (!path.ok()) return cli::Fail(kBundle, path.status());
  const Status written = WriteBundle(config, fs::absolute(*path).string(), name);
  if (!written.ok()) return cli::Fail(kBundle, written);
  std::error_code error;
  std::printf("wrote %s (%s)\n", output.c_str(), FormatBytes(fs::file_size(*path, error)).c_str());
  return cli::kExitOk;
}

}  // namespace tusk::cluster
