#include "cluster/haadmin/command.h"

#include <algorithm>
#include <cstdio>
#include <future>
#include <thread>

#include "cluster/haadmin/group_report.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/cli/duration_flag.h"
#include "common/rpc/leader_client.h"
#include "coordination/master/master_admin.h"
#include "dfs/protocol/settings.h"
#include "workflow/protocol/settings.h"

namespace tusk::cluster {
namespace {

using coordination::MasterRole;
using coordination::MasterStatus;

constexpr char kHaAdmin[] = "tusk haadmin";

struct HaFlags {
  bool namenode = false, jobtracker = false, scheduler = false;
  bool json = false, quiet = false, accept_data_loss = false;
  int wait_s = 0;
  std::string nameservice;
  std::string master, successor;
};

// Each verb returns its exit code, or the error to print.
class HaAdmin {
 public:
  HaAdmin(const HaFlags& flags, std::vector<MasterService> services)
      : flags_(flags), services_(std::move(services)), service_(services_.front()), loop_("haadmin"), client_(loop_, {}) {}
  ~HaAdmin() { client_.Stop(); }

  Result<int> ShowStatus() {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(flags_.wait_s);
    std::vector<GroupReport> reports;
    const auto healthy = [&] {
      return std::ranges::all_of(reports, [](const GroupReport& one) { return one.Problems().empty(); });
    };
    for (;; std::this_thread::sleep_for(std::chrono::milliseconds(50))) {
      reports.clear();
      for (const MasterService& service : services_) reports.push_back(Ask(service));
      if (healthy() || std::chrono::steady_clock::now() >= deadline) break;
    }
    std::string text;
    for (const GroupReport& report : reports) {
      text += flags_.json ? (text.empty() ? "{\"" : ",\"") + report.service.role + "\":" + report.Json()
                          : (text.empty() ? "" : "\n") + report.Text();
    }
    std::printf("%s%s", text.c_str(), flags_.json ? "}\n" : "");
    if (std::ranges::none_of(reports, AnyAnswer)) return int{cli::kExitUnreachable};
    return int{healthy() ? cli::kExitOk : cli::kExitFindings};
  }

  Result<int> GetServiceState() {
    TUSK_ASSIGN(const MasterStatus status, AskNamed(flags_.master));
    std::printf("%s\n", StateName(status));
    return 0;
  }

  Result<int> GetAllServiceState() {
    const GroupReport report = Ask(service_);
    for (const MasterAnswer& answer : report.answers) {
      const std::string state = answer.status ? StateName(*answer.status) : "Failed to connect: " + answer.failure;
      std::printf("%-50s %s\n", answer.address.c_str(), state.c_str());
    }
    return int{AnyAnswer(report) ? cli::kExitOk : cli::kExitUnreachable};
  }

  // The active master also reports the failures of other members. They do not make it unhealthy, so its problems are only shown.
  Result<int> CheckHealth() {
    TUSK_ASSIGN(const MasterStatus status, AskNamed(flags_.master));
    for (const std::string& problem : status.problems) std::fprintf(stderr, "%s\n", problem.c_str());
    const bool follows = status.role == MasterRole::kStandby && !status.leader.empty() && status.problems.empty();
    if (status.role == MasterRole::kActive || follows) return 0;
    std::fprintf(stderr, "Health check failed: %s cannot take over at present; see `%s status`\n", status.address.c_str(),
                 service_.command.c_str());
    return int{cli::kExitFindings};
  }

  // With two names, as in HDFS, the first only has to exist: the outcome is that the second is active.
  Result<int> Failover() {
    if (!flags_.successor.empty()) TUSK_TRY(service_.Find(flags_.master).status());
    const std::string& name = flags_.successor.empty() ? flags_.master : flags_.successor;
    std::string to;
    if (!name.empty()) {
      TUSK_ASSIGN(const net::Endpoint successor, service_.Find(name));
      to = successor.ToString();
      if (!flags_.successor.empty() && *service_.Find(flags_.master) == successor) {
        return InvalidArgument("cannot fail over from " + to + " to itself; to make it active, name it only once");
      }
    }
    TUSK_ASSIGN(const std::string active, coordination::HandOverMaster(client_, service_.addresses, to));
    std::printf("Failover to %s at %s successful\n", service_.noun.c_str(), active.c_str());
    return 0;
  }

  Result<int> TransitionToActive() {
    TUSK_ASSIGN(const net::Endpoint master, service_.Find(flags_.master));
    TUSK_TRY(coordination::HandOverMaster(client_, service_.addresses, master.ToString()).status());
    return 0;
  }

  Result<int> TransitionToStandby() {
    TUSK_ASSIGN(const MasterStatus status, AskNamed(flags_.master));
    if (status.role == MasterRole::kActive) TUSK_TRY(coordination::HandOverMaster(client_, service_.addresses, "").status());
    return 0;
  }

  Result<int> ListMembers() {
    const GroupReport report = Ask(service_);
    if (report.Active() == nullptr) {
      return Unavailable("no " + service_.noun + " is active; `" + service_.command + " status` shows what each is waiting for");
    }
    std::printf("%s", (flags_.json ? report.MembersJson() : report.MembersText()).c_str());
    return 0;
  }

  Result<int> AddMember() {
    TUSK_ASSIGN(const net::Endpoint master, service_.Find(flags_.master));
    TUSK_TRY(coordination::AddMaster(client_, ActiveFirst(), master.ToString(), [](const coordination::MasterMember& member) {
      std::fprintf(stderr, "%s is %s entries behind; it will vote when it has caught up, whether this command waits or not\n",
                   member.address.c_str(), std::to_string(member.lag_entries).c_str());
    }));
    return flags_.quiet ? Result<int>(0) : ListMembers();
  }

  Result<int> RemoveMember() {
    const auto master = service_.Find(flags_.master);
    const bool is_id = !master.ok() && flags_.master.find_first_not_of("0123456789abcdef") == std::string::npos;
    if (!is_id) TUSK_TRY(master.status());
    const std::string member = is_id ? flags_.master : master->ToString();
    const Status removed = coordination::RemoveMaster(client_, ActiveFirst(), member);
    // Scripts repeat the command after an interruption, and a forced recovery has removed all others already.
    if (flags_.quiet && removed.code() == Code::kNotFound) return 0;
    TUSK_TRY(removed);
    if (!flags_.quiet) {
      std::printf("%s is no longer a member; stop it, and take it out of %s\n", member.c_str(), service_.setting.c_str());
    }
    return 0;
  }

  Result<int> ForceRecovery() {
    TUSK_ASSIGN(const net::Endpoint survivor, service_.Find(flags_.master));
    if (!flags_.accept_data_loss) {
      return FailedPrecondition(
          "this makes " + survivor.ToString() + " the only " + service_.noun +
          ", and loses acknowledged changes that only the others had. If they can be started again, do that "
          "instead. If they are lost for good, make sure that they stay off, and add --accept-data-loss");
    }
    TUSK_TRY(coordination::ForceRecovery(client_, survivor));
    std::printf("%s is now the only %s; start new ones with empty directories to have a standby again\n",
                survivor.ToString().c_str(), service_.noun.c_str());
    if (service_.role == "namenode") {
      std::printf(
          "if changes were lost, it stays in safe mode until `tusk dfsadmin -safemode forceExit`; `tusk fsck /` lists the "
          "files that they had changed\n");
    }
    return 0;
  }

 private:
  static bool AnyAnswer(const GroupReport& report) {
    return std::ranges::any_of(report.answers, [](const MasterAnswer& answer) { return answer.status.has_value(); });
  }

  // HDFS calls a master "initializing" until it can take over.
  static const char* StateName(const MasterStatus& status) {
    return status.role == MasterRole::kActive ? "active" : status.role == MasterRole::kStandby ? "standby" : "initializing";
  }

  Result<MasterStatus> AskNamed(const std::string& name) {
    TUSK_ASSIGN(const net::Endpoint master, service_.Find(name));
    return coordination::FetchMasterStatus(client_, master);
  }

  // Asks concurrently, so that several silent masters cost only one timeout.
  void AddAnswers(const std::vector<net::Endpoint>& masters, GroupReport* report) {
    std::vector<std::future<Result<MasterStatus>>> calls;
    for (const net::Endpoint& master : masters) {
      calls.push_back(
          std::async(std::launch::async, [this, master] { return coordination::FetchMasterStatus(client_, master); }));
    }
    for (size_t i = 0; i < masters.size(); ++i) {
      auto status = calls[i].get();
      MasterAnswer& answer = report->answers.emplace_back(MasterAnswer{.address = masters[i].ToString()});
      if (status.ok()) {
        answer.status = *std::move(status);
      } else {
        answer.failure = status.status().message();
      }
    }
  }

  GroupReport Ask(const MasterService& service) {
    GroupReport report{.service = service};
    AddAnswers(service.addresses, &report);
    std::vector<net::Endpoint> unlisted;
    for (const MasterAnswer& answer : report.answers) {
      if (!answer.status) continue;
      for (const coordination::MasterMember& member : answer.status->members) {
        const auto address = net::ParseEndpoint(member.address);
        // The master that answered may be configured here under another name than the one that it gives itself.
        if (!address.ok() || member.id == answer.status->id || service.NameOf(member.address) != "-") continue;
        if (std::ranges::find(unlisted, *address) == unlisted.end()) unlisted.push_back(*address);
      }
    }
    AddAnswers(unlisted, &report);
    return report;
  }

  // A master that a forced recovery has left out, or one of another cluster, must not get a change of members.
  std::vector<net::Endpoint> ActiveFirst() {
    const GroupReport report = Ask(service_);
    std::vector<net::Endpoint> masters = service_.addresses;
    std::stable_partition(masters.begin(), masters.end(), [&](const net::Endpoint& master) {
      return report.Active() != nullptr && report.Active()->address == master.ToString();
    });
    return masters;
  }

  const HaFlags& flags_;
  const std::vector<MasterService> services_;  // Only `status` has more than one.
  const MasterService& service_;
  LoopThread loop_;
  rpc::Client client_;
};

using HaVerb = Result<int> (HaAdmin::*)();

void AddHaVerbs(CLI::App& app, HaFlags& flags, HaVerb* chosen) {
  const auto verb = [chosen](CLI::App& parent, const char* name, const char* help, HaVerb run) {
    return parent.add_subcommand(name, help)->fallthrough()->callback([chosen, run] { *chosen = run; });
  };
  const auto of_master = [&flags](CLI::App* command) {
    command->add_option("MASTER", flags.master, "namenode2, jobtracker3, a host, or HOST:PORT")->required();
    return command;
  };
  const auto manual = [](CLI::App* command) {
    command->add_flag("--forcemanual")->description("As in HDFS; changes nothing, because a manual transition is always safe");
  };
  CLI::App* const status = verb(app, "status", "Who is active, since when and why, and what is wrong; exit code 4 if anything is",
                                &HaAdmin::ShowStatus);
  cli::AddDuration(*status, "--wait", flags.wait_s, cli::kInSeconds, "How long to wait until nothing is wrong")
      ->check(CLI::Range(0, 86'400));
  status->add_flag("--json", flags.json, "For programs");
  of_master(verb(app, "getServiceState", "Prints active, standby or initializing", &HaAdmin::GetServiceState));
  verb(app, "getAllServiceState", "Prints the state of each master", &HaAdmin::GetAllServiceState);
  of_master(verb(app, "checkHealth", "Exit code 0 if the master is active or could take over", &HaAdmin::CheckHealth));
  CLI::App* const failover = verb(app, "failover", "Hands the active role over, without failing a request", &HaAdmin::Failover);
  failover->add_option("MASTER", flags.master,
                       "The new active master, or the old one if SUCCESSOR follows; default: any standby");
  failover->add_option("SUCCESSOR", flags.successor, "The new active master");
  manual(failover);
  manual(of_master(verb(app, "transitionToActive", "Hands the active role over to this master", &HaAdmin::TransitionToActive)));
  manual(of_master(
      verb(app, "transitionToStandby", "Lets another take over if this master is active", &HaAdmin::TransitionToStandby)));
  CLI::App* const member = app.add_subcommand("member", "The masters of the group: list, add, remove")->fallthrough();
  member->require_subcommand(1);
  verb(*member, "list", "Lists the members, and how many log entries each is behind", &HaAdmin::ListMembers)
      ->add_flag("--json", flags.json, "For programs");
  for (CLI::App* const change :
       {verb(*member, "add", "Adds a running master whose directory was empty", &HaAdmin::AddMember),
        verb(*member, "remove", "Removes a master, which may also be named by its id", &HaAdmin::RemoveMember)}) {
    of_master(change)->add_flag("--quiet", flags.quiet, "Print nothing if the members are as wanted, also if they were before");
  }
  of_master(
      verb(app, "forceRecovery", "After a majority is lost for good: goes on with this master alone", &HaAdmin::ForceRecovery))
      ->add_flag("--accept-data-loss", flags.accept_data_loss,
                 "Confirm that changes which only the lost masters had are given up");
}

Status RefuseHdfsOnlyWords(const std::vector<std::string>& arguments) {
  static constexpr std::pair<std::string_view, std::string_view> kRefused[] = {
      {"transitionToObserver", "every standby serves linearizable reads to clients that set dfs.standby_reads"},
      {"forcefence", "the old active master is always fenced by its term"},
      {"forceactive", "only a majority can make a master active; if that is lost for good, see `tusk haadmin -forceRecovery`"}};
  for (const std::string& word : arguments) {
    for (const auto& [name, reason] : kRefused) {
      if (std::string_view(word).substr(std::min(word.find_first_not_of('-'), word.size())) != name) continue;
      return Status(Code::kUnimplemented, "there is no " + word + " here: " + std::string(reason));
    }
  }
  return OkStatus();
}

Result<std::vector<MasterService>> ChooseServices(const HaFlags& flags, bool shows_both, const config::Config& config) {
  if (!flags.nameservice.empty() && flags.nameservice != config.Get(dfs::kNameService)) {
    return InvalidArgument("the nameservice \"" + flags.nameservice +
                           "\" is not the one in dfs.nameservice; give its cluster's --conf");
  }
  if (flags.scheduler || (!flags.namenode && !flags.jobtracker && flags.master.starts_with("scheduler"))) {
    const auto addresses = rpc::ParseAddressList(config.Get(flow::kSchedulerAddress), flow::kSchedulerPort);
    if (!addresses.ok()) return addresses.status().WithContext(flow::kSchedulerAddress.name);
    return std::vector{MasterService{"scheduler", "scheduler", std::string(flow::kSchedulerAddress.name),
                                     "tusk haadmin --scheduler", *addresses}};
  }
  TUSK_ASSIGN(MasterService namenodes, NameNodeService(config));
  TUSK_ASSIGN(MasterService jobtrackers, JobTrackerService(config));
  if (flags.jobtracker || (!flags.namenode && NamesJobTracker(jobtrackers, flags.master)))
    return std::vector{std::move(jobtrackers)};
  // A cluster that only stores files leaves the JobTracker's address unset.
  const bool has_jobtracker = std::ranges::any_of(
      config.Show(), [&](const auto& setting) { return setting.name == jobtrackers.setting && setting.origin != "default"; });
  if (shows_both && has_jobtracker && !flags.namenode) return std::vector{std::move(namenodes), std::move(jobtrackers)};
  return std::vector{std::move(namenodes)};
}

}  // namespace

int RunHaAdmin(const std::vector<std::string>& arguments, const config::Config& config) {
  HaFlags flags;
  HaVerb verb = nullptr;
  CLI::App app(
      "Shows and changes which NameNode or JobTracker is active, and who belongs to their groups. Verbs may be written with a "
      "dash, "
      "as in `hdfs haadmin`.",
      kHaAdmin);
  app.require_subcommand(1);
  app.add_flag("--jobtracker", flags.jobtracker, "The JobTrackers; implied by a name such as jobtracker2")
      ->excludes(app.add_flag("--namenode", flags.namenode, "The NameNodes; the default, except that `status` shows both"));
  app.add_flag("--scheduler", flags.scheduler, "The schedulers of workflows; implied by a name such as scheduler2")
      ->excludes("--jobtracker", "--namenode");
  app.add_option("--ns", flags.nameservice, "The nameservice, which must be that of dfs.nameservice");
  AddHaVerbs(app, flags, &verb);
  app.footer(
      "Examples:\n  tusk haadmin status\n  tusk haadmin -getAllServiceState\n  tusk haadmin -failover namenode1 namenode2\n"
      "  tusk haadmin --jobtracker member add 10.0.0.4:8021");
  if (const Status known = RefuseHdfsOnlyWords(arguments); !known.ok()) return cli::Fail(kHaAdmin, known);
  const std::vector<std::string> long_flags{"ns", "help", "forcemanual"};
  std::vector<std::string> words = cli::AcceptSingleDash(arguments, long_flags);
  for (std::string& word : words) {
    const auto is_dashed = [&](const CLI::App* command) { return word == "-" + command->get_name(); };
    if (!std::as_const(app).get_subcommands(is_dashed).empty()) word.erase(0, 1);
  }
  if (const auto code = cli::Parse(app, std::move(words))) return *code;
  auto services = ChooseServices(flags, verb == &HaAdmin::ShowStatus, config);
  if (!services.ok()) return cli::Fail(kHaAdmin, services.status());
  HaAdmin admin(flags, *std::move(services));
  const Result<int> code = (admin.*verb)();
  return code.ok() ? *code : cli::Fail(kHaAdmin, code.status());
}

}  // namespace tusk::cluster
