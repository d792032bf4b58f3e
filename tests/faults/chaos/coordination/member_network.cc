#include "tests/faults/chaos/coordination/member_network.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <sstream>

#include "cluster/launcher/process.h"
#include "common/base/try.h"

namespace tusk::chaos {
namespace {

constexpr const char* kIpProgram = "/sbin/ip";
constexpr const char* kNowhere = "02:00:00:00:00:99";  // nobody's address: what is sent there vanishes

Result<int> NewNamespace() {
  if (::unshare(CLONE_NEWNET) != 0) return FromErrno(errno, "cannot make a network namespace");
  const int fd = ::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC);
  return fd < 0 ? Result<int>(FromErrno(errno, "cannot open a network namespace")) : Result<int>(fd);
}

}  // namespace

Result<std::unique_ptr<MemberNetwork>> MemberNetwork::Make(int members, std::string log_file) {
  std::unique_ptr<MemberNetwork> network(new MemberNetwork(std::move(log_file)));
  TUSK_TRY(network->Build(members));
  return network;
}

MemberNetwork::~MemberNetwork() {
  for (const int host : hosts_) ::close(host);
  if (home_ >= 0) ::close(home_);
}

Status MemberNetwork::Ip(const std::string& words) const {
  std::istringstream text(words);
  std::vector<std::string> arguments;
  for (std::string word; text >> word;) arguments.push_back(word);
  TUSK_ASSIGN(const pid_t pid, cluster::Process::Start(kIpProgram, arguments, log_file_));
  int ended = 0;
  while (::waitpid(pid, &ended, 0) < 0 && errno == EINTR) continue;
  if (ended == 0) return OkStatus();
  return FailedPrecondition("ip " + words + " " + cluster::Process::DescribeEnd(process::ExitStatus::FromWaitStatus(ended)) +
                            ": " + cluster::LogTail(log_file_, 1));
}

Status MemberNetwork::Build(int members) {
  // Asked first: in a new namespace not even the loopback works without it.
  if (::access(kIpProgram, X_OK) != 0) return FromErrno(errno, std::string("cannot execute ") + kIpProgram);
  TUSK_ASSIGN(home_, NewNamespace());
  for (int i = 0; i < members; ++i) {
    TUSK_ASSIGN(const int host, NewNamespace());
    hosts_.push_back(host);
  }
  if (::setns(home_, CLONE_NEWNET) != 0) return FromErrno(errno, "cannot enter a network namespace");
  TUSK_TRY(Ip("link set lo up"));
  TUSK_TRY(Ip("link add tusk0 type bridge"));
  TUSK_TRY(Ip("addr add 10.77.0.254/24 dev tusk0"));
  TUSK_TRY(Ip("link set tusk0 up"));
  for (int i = 0; i < members; ++i) {
    const std::string cable = "cable" + std::to_string(i);
    const std::string host = "/proc/" + std::to_string(::getpid()) + "/fd/" + std::to_string(hosts_[static_cast<size_t>(i)]);
    TUSK_TRY(Ip("link add " + cable + " type veth peer name eth0 netns " + host));
    TUSK_TRY(Ip("link set " + cable + " master tusk0 up"));
    const Status plugged = Within(i, [&]() -> Status {
      TUSK_TRY(Ip("link set lo up"));
      TUSK_TRY(Ip("addr add " + AddressOf(i) + "/24 dev eth0"));
      return Ip("link set eth0 up");
    });
    TUSK_TRY(plugged);
  }
  return OkStatus();
}

Status MemberNetwork::Within(int member, const std::function<Status()>& work) const {
  if (::setns(hosts_[static_cast<size_t>(member)], CLONE_NEWNET) != 0) return FromErrno(errno, "cannot enter a member's network");
  const Status done = work();
  if (::setns(home_, CLONE_NEWNET) != 0) return FromErrno(errno, "cannot leave a member's network");
  return done;
}

Status MemberNetwork::Cut(int from, int to) const {
  return Within(from, [&] { return Ip("neigh replace " + AddressOf(to) + " lladdr " + kNowhere + " dev eth0 nud permanent"); });
}

Status MemberNetwork::Heal(int from, int to) const {
  return Within(from, [&] { return Ip("neigh flush to " + AddressOf(to) + " dev eth0 nud permanent"); });
}

}  // namespace tusk::chaos
