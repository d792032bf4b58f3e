#include "cluster/net/daemon_facts.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "cluster/launcher/control_client.h"
#include "cluster/launcher/supervisor.h"
#include "cluster/net/ask.h"

namespace tusk::cluster {
namespace {

constexpr std::string_view kNotReady = "not ready: ";
constexpr size_t kLongestReason = 2000;

DaemonFacts FactsOf(const Member& member, const Reply& ready, const Reply& host) {
  DaemonFacts facts{.member = member};
  if (!ready.status.ok()) {
    facts.silence = ready.status.message();
    return facts;
  }
  if (!ready.good()) {
    std::string why = ready.answer.body.substr(0, kLongestReason);
    if (why.starts_with(kNotReady)) why.erase(0, kNotReady.size());
    while (!why.empty() && why.back() == '\n') why.pop_back();
    facts.not_ready = why.empty() ? "it answers with HTTP status " + std::to_string(ready.answer.status) : why;
  }
  if (host.good()) facts.host = ParseHostFacts(host.answer.body);
  if (facts.host) {
    facts.clock_ahead_ms = static_cast<double>(facts.host->time_ms - host.middle_ms);
    facts.clock_uncertainty_ms = host.took_ms / 2;
  } else {
    facts.host_failure = host.good() ? Corruption("its /network/host.json is not valid") : host.Failure();
  }
  return facts;
}

std::string ConfigFolder() {
  const char* const file = std::getenv("TUSK_CONF");
  if (file == nullptr || *file == '\0') return {};
  std::error_code error;
  return std::filesystem::absolute(file, error).parent_path().string();
}

void AskTheSupervisor(const std::string& directory, std::chrono::milliseconds timeout, std::vector<DaemonFacts>* daemons) {
  const auto processes = AskSupervisor(directory, Control::kStatus, "", timeout);
  if (!processes.ok()) return;
  for (DaemonFacts& daemon : *daemons) {
    const auto process = std::ranges::find(*processes, daemon.member.name, &ProcessStatus::name);
    if (process != processes->end() && !process->running) daemon.ended = process->ended;
  }
}

}  // namespace

std::vector<DaemonFacts> AskDaemons(const std::vector<Member>& members, const std::string& local,
                                    std::chrono::milliseconds timeout) {
  std::vector<Question> questions;
  for (const Member& member : members) {
    questions.push_back({member.PagesEndpoint(), "/readyz"});
    questions.push_back({member.PagesEndpoint(), "/network/host.json"});
  }
  const std::vector<Reply> replies = AskAll(questions, timeout);
  std::vector<DaemonFacts> daemons;
  for (size_t i = 0; i < members.size(); ++i) daemons.push_back(FactsOf(members[i], replies[2 * i], replies[2 * i + 1]));
  if (!local.empty() && !std::ranges::all_of(daemons, &DaemonFacts::answers)) AskTheSupervisor(local, timeout, &daemons);
  return daemons;
}

void DiagnoseAccess(const std::vector<DaemonFacts>& daemons, std::vector<Finding>* findings) {
  std::vector<std::string> names;
  std::string cause;
  for (const DaemonFacts& daemon : daemons) {
    if (!daemon.refuses_access()) continue;
    if (names.empty()) cause = daemon.host_failure.message();
    names.push_back(daemon.member.name);
  }
  if (names.empty()) return;
  findings->push_back({Finding::Severity::kCritical, "access-refused", FirstAndOthers(names),
                       "refused this command, and could not be checked", cause,
                       "tusk security show    (then ask an administrator to admit your account, or for a new token)"});
}

std::string LocalCluster() {
  const std::string folder = ConfigFolder();
  std::error_code error;
  return !folder.empty() && std::filesystem::exists(ControlSocketPath(folder), error) ? folder : std::string();
}

std::string StartCommand() {
  const std::string folder = ConfigFolder();
  std::error_code error;
  if (!LocalCluster().empty() || !std::filesystem::exists(folder + "/supervisor.lock", error)) return {};
  size_t nodes = 0;
  for (const auto& entry : std::filesystem::directory_iterator(folder + "/data", error)) {
    nodes += entry.path().filename().string().starts_with("node") ? 1 : 0;
  }
  return "tusk cluster start --nodes " + std::to_string(std::max<size_t>(1, nodes)) + " --dir " + folder;
}

std::string RestartCommand(const Member& member, bool local) {
  return local ? "tusk cluster restart " + member.name : "systemctl restart tusk-" + member.role + "    (on " + member.host + ")";
}

}  // namespace tusk::cluster
