#include "tests/faults/chaos/coordination/members.h"

#include <signal.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <set>
#include <thread>

#include "cluster/launcher/process.h"
#include "cluster/launcher/readiness.h"
#include "common/base/try.h"
#include "common/security/settings.h"
#include "tests/harness/eventually.h"
#include "tests/harness/loopback.h"
#include "tests/harness/process_cluster.h"

namespace tusk::chaos {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr uint16_t kClientPort = 2181, kMemberPort = 2888, kPagesPort = 50081;
constexpr uint64_t kSmallDiskBytes = 512 << 20;
constexpr milliseconds kStatusPatience{150};
constexpr std::string_view kLogThread = "log-writer";

// The thread of a process with this name.
std::optional<pid_t> FindThread(pid_t process, std::string_view name) {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator("/proc/" + std::to_string(process) + "/task", error)) {
    std::ifstream file(entry.path() / "comm");
    std::string found;
    if (std::getline(file, found) && found == name) return std::atoi(entry.path().filename().c_str());
  }
  return std::nullopt;
}

}  // namespace

Members::Members(std::string directory) : directory_(std::move(directory)) {
  const auto leave_out = [](const char* what, const Status& why) {
    std::printf("%s are left out: %s\n", what, why.ToString().c_str());
  };
  auto network = MemberNetwork::Make(kMembers, directory_ + "/ip.log");
  possible_.partitions = network.ok();
  if (network.ok()) {
    network_ = std::move(*network);
  } else {
    leave_out("partitions", network.status());
  }
  const Status mounted = small_disk_.Mount(DirectoryOf(kSmallDiskMember), kSmallDiskBytes);
  possible_.full_disks = mounted.ok();
  if (!mounted.ok()) leave_out("full disks", mounted);
}

Members::~Members() {
  ballast_.reset();
  for (int member = 0; member < kMembers; ++member) Kill(member);
}

std::string Members::AddressOf(int member) const {
  return network_ ? MemberNetwork::AddressOf(member) : testing::LoopbackHost(static_cast<size_t>(member));
}

net::Endpoint Members::client_endpoint(int member) const { return {AddressOf(member), kClientPort}; }

Status Members::Start() {
  for (int member = 0; member < kMembers; ++member) {
    std::error_code error;
    std::filesystem::create_directories(DirectoryOf(member), error);
    TUSK_TRY(StartMember(member));
  }
  return testing::Eventually([this] { return FindLeader().has_value(); }) ? OkStatus()
                                                                          : Unavailable("the members elected no leader");
}

// --- Processes

Status Members::StartMember(int member) {
  std::string all;
  for (int i = 0; i < kMembers; ++i) all += (i == 0 ? "" : ",") + AddressOf(i) + ":" + std::to_string(kMemberPort);
  const std::string address = AddressOf(member);
  // Snapshots as often as possible; sessions outlive every fault. Without a reserve, writes really fail on the full disk.
  const std::vector<std::string> settings = {"coordination.dir=" + DirectoryOf(member),
                                             "coordination.members=" + all,
                                             "coordination.address=" + address + ":" + std::to_string(kMemberPort),
                                             "coordination.client_address=" + address + ":" + std::to_string(kClientPort),
                                             "coordination.http_address=" + address + ":" + std::to_string(kPagesPort),
                                             "coordination.snapshot_every=1m",
                                             "daemon.metadata_reserve=0"};
  std::vector<std::string> arguments = {"coordinator"};
  if (network_) arguments.insert(arguments.end(), {"--set", std::string(security::kTrustedNetworks.name) + "=10.77.0.0/24"});
  for (const std::string& setting : settings) {
    arguments.emplace_back("--set");
    arguments.push_back(setting);
  }
  const auto start = [&]() -> Status {
    TUSK_ASSIGN(At(member).pid,
                cluster::Process::Start(testing::BinDirectory() + "/tusk", arguments, DirectoryOf(member) + ".log"));
    return OkStatus();
  };
  return network_ ? network_->Within(member, start) : start();
}

void Members::Kill(int member) {
  Member& one = At(member);
  if (one.pid < 0) return;
  ::kill(one.pid, SIGKILL);
  // A thread that is held has its own end to tell, before its process has.
  if (one.stalled >= 0) ::waitpid(one.stalled, nullptr, __WALL);
  one.stalled = -1;
  while (::waitpid(one.pid, nullptr, 0) < 0 && errno == EINTR) continue;
  one.pid = -1;
}

Status Members::CheckAlive() {
  for (int member = 0; member < kMembers; ++member) {
    Member& one = At(member);
    int ended = 0;
    if (one.pid < 0 || ::waitpid(one.pid, &ended, WNOHANG) != one.pid) continue;
    one.pid = -1;
    if (!one.disk_was_full) {
      return Internal("member " + std::to_string(member + 1) + " " +
                      cluster::Process::DescribeEnd(process::ExitStatus::FromWaitStatus(ended)) + ":\n" +
                      cluster::LogTail(DirectoryOf(member) + ".log", 20));
    }
    TUSK_TRY(StartMember(member));
  }
  return OkStatus();
}

std::optional<int> Members::FindLeader() const {
  for (int member = 0; member < kMembers; ++member) {
    const auto status = cluster::HttpGet({AddressOf(member), kPagesPort}, "/status.json", kStatusPatience);
    if (status.ok() && status->find("\"mode\":\"leader\"") != std::string::npos) return member;
  }
  return std::nullopt;
}

// --- Faults

Status Members::Carry(const std::vector<Fault>& faults) {
  struct Step {
    milliseconds at;
    size_t fault = 0;
    bool ends = false;
  };
  std::vector<Step> steps;
  for (size_t i = 0; i < faults.size(); ++i) {
    steps.push_back({faults[i].begin, i, false});
    steps.push_back({faults[i].end, i, true});
  }
  std::stable_sort(steps.begin(), steps.end(), [](const Step& a, const Step& b) { return a.at < b.at; });
  std::vector<Fault> struck = faults;  // with the members that it hit
  TUSK_TRY(CheckAlive());
  for (Member& one : members_) one.disk_was_full = false;
  const auto begin = Clock::now();
  for (const Step& step : steps) {
    std::this_thread::sleep_until(begin + step.at);
    TUSK_TRY(CheckAlive());
    Fault& fault = struck[step.fault];
    if (!step.ends && fault.leader) fault.member = FindLeader().value_or(fault.member);
    TUSK_TRY((step.ends ? End(fault) : Begin(fault)).WithContext(fault.ToString()));
  }
  return CheckAlive();
}

Status Members::ForEachCut(const Fault& fault, Status (MemberNetwork::*change)(int, int) const) const {
  const bool one_link = fault.kind == Fault::Kind::kBridge || fault.kind == Fault::Kind::kOneWay;
  const bool one_way = fault.kind == Fault::Kind::kDeaf || fault.kind == Fault::Kind::kOneWay;
  for (int other = 0; other < kMembers; ++other) {
    if (other == fault.member || (one_link && other != (fault.member + 1) % kMembers)) continue;
    TUSK_TRY((network_.get()->*change)(other, fault.member));
    if (!one_way) TUSK_TRY((network_.get()->*change)(fault.member, other));
  }
  return OkStatus();
}

Status Members::Begin(const Fault& fault) {
  Member& one = At(fault.member);
  switch (fault.kind) {
    case Fault::Kind::kKill: Kill(fault.member); return OkStatus();
    case Fault::Kind::kKillAll:
      for (int member = 0; member < kMembers; ++member) Kill(member);
      return OkStatus();
    case Fault::Kind::kPause:
      if (one.pid >= 0) ::kill(one.pid, SIGSTOP);
      return OkStatus();
    case Fault::Kind::kCutOff:
    case Fault::Kind::kDeaf:
    case Fault::Kind::kBridge:
    case Fault::Kind::kOneWay: return ForEachCut(fault, &MemberNetwork::Cut);
    case Fault::Kind::kStalledDisk: {
      // As if its disk took that long: the thread that waits for the disk stands still, the others go on.
      const auto thread = one.pid < 0 || one.stalled >= 0 ? std::nullopt : FindThread(one.pid, kLogThread);
      if (!thread) return OkStatus();
      if (::ptrace(PTRACE_SEIZE, *thread, nullptr, nullptr) != 0) return FromErrno(errno, "cannot hold a thread");
      ::ptrace(PTRACE_INTERRUPT, *thread, nullptr, nullptr);
      ::waitpid(*thread, nullptr, __WALL);
      one.stalled = *thread;
      return OkStatus();
    }
    case Fault::Kind::kFullDisk:
      one.disk_was_full = true;
      ballast_ = std::make_unique<Ballast>(DirectoryOf(fault.member));
      return OkStatus();
  }
  return OkStatus();
}

Status Members::End(const Fault& fault) {
  Member& one = At(fault.member);
  switch (fault.kind) {
    case Fault::Kind::kKill:
    case Fault::Kind::kKillAll:
      for (int member = 0; member < kMembers; ++member) {
        if (At(member).pid < 0) TUSK_TRY(StartMember(member));
      }
      return OkStatus();
    case Fault::Kind::kPause:
      if (one.pid >= 0) ::kill(one.pid, SIGCONT);
      return OkStatus();
    case Fault::Kind::kCutOff:
    case Fault::Kind::kDeaf:
    case Fault::Kind::kBridge:
    case Fault::Kind::kOneWay: return ForEachCut(fault, &MemberNetwork::Heal);
    case Fault::Kind::kStalledDisk:
      if (one.stalled >= 0) ::ptrace(PTRACE_DETACH, one.stalled, nullptr, nullptr);  // else it was killed meanwhile
      one.stalled = -1;
      return OkStatus();
    case Fault::Kind::kFullDisk: ballast_.reset(); return OkStatus();
  }
  return OkStatus();
}

}  // namespace tusk::chaos
