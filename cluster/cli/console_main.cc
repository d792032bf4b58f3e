// tusk_console: `tusk` with the console. `tusk` hands over to it, so a cluster without a console need not build it.
#include "cluster/cli/console_backups.h"
#include "cluster/cli/tusk.h"
#include "cluster/console/command/commands.h"
#include "cluster/doctor/gather.h"
#include "cluster/net/ask.h"

namespace tusk::cluster {
namespace {

using Statuses = std::map<std::string, boost::json::value>;

constexpr std::chrono::milliseconds kConsolePatience{800}, kSamplePatience{3'000};

// What answers at a default address may belong to another cluster, unless this cluster's NameNode is on that host too.
bool IsOfThisCluster(const Member& member, const std::vector<Member>& members) {
  return !member.optional || member.host == members.front().host;
}

console::Daemon ToConsoleDaemon(const Member& member, const std::vector<Member>& members, const Statuses& statuses,
                                bool is_local) {
  const bool is_active = statuses.contains(member.name) && ActiveMaster(member.role, members, statuses) == member.name;
  return {member.name, member.node, member.role, member.PagesEndpoint(), is_active, RestartCommand(member, is_local)};
}

std::vector<console::Daemon> FindConsoleDaemons(const config::Config& config, bool is_local) {
  Statuses statuses;
  const std::vector<Member> members = FindMembers(config, kConsolePatience, &statuses);
  std::vector<console::Daemon> daemons;
  for (const Member& member : members) {
    if (IsOfThisCluster(member, members)) daemons.push_back(ToConsoleDaemon(member, members, statuses, is_local));
  }
  return daemons;
}

console::Checkup CheckForConsole(const config::Config& config) {
  const ClusterFacts facts = Gather(config, kConsolePatience);
  console::Checkup checkup;
  for (const Finding& finding : Diagnose(facts)) {
    const char* const weight = finding.severity == Finding::Severity::kCritical  ? "critical"
                               : finding.severity == Finding::Severity::kWarning ? "warning"
                                                                                 : "advice";
    checkup.findings.push_back({weight, finding.kind, finding.subject, finding.problem, finding.cause, finding.command});
  }
  std::vector<Member> members;
  for (const DaemonFacts& daemon : facts.daemons) members.push_back(daemon.member);
  for (const DaemonFacts& daemon : facts.daemons) {
    if (!IsOfThisCluster(daemon.member, members)) continue;
    checkup.daemons.push_back(
        {ToConsoleDaemon(daemon.member, members, facts.statuses, facts.local), daemon.silence, daemon.not_ready});
  }
  return checkup;
}

std::vector<std::string> FetchForConsole(const std::vector<console::PageAddress>& pages) {
  std::vector<Question> questions;
  for (const console::PageAddress& page : pages) questions.push_back({page.server, page.path});
  std::vector<std::string> bodies;
  for (Reply& reply : AskAll(questions, kSamplePatience)) bodies.push_back(reply.good() ? std::move(reply.answer.body) : "");
  return bodies;
}

int RunConsoleWithDoctor(const config::Config& config) {
  const bool is_local = !LocalCluster().empty();
  return console::RunConsole(config, {.find_daemons = [&config, is_local] { return FindConsoleDaemons(config, is_local); },
                                      .check = [&config] { return CheckForConsole(config); },
                                      .fetch = FetchForConsole,
                                      .list_backups = [&config] { return BackupsForConsole(config); },
                                      .is_local = is_local});
}

}  // namespace
}  // namespace tusk::cluster

int main(int argc, char** argv) {
  return tusk::cluster::RunTusk({argv + (argc > 0 ? 1 : 0), argv + argc}, {},
                                {.run_console = tusk::cluster::RunConsoleWithDoctor});
}
