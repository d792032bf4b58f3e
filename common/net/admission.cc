#include "common/net/admission.h"

#include <fcntl.h>
#include <glog/logging.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <atomic>

#include "common/base/clock.h"
#include "common/base/published.h"
#include "common/base/try.h"
#include "common/net/local_accounts.h"
#include "common/net/peer_account.h"
#include "common/net/refused_connections.h"
#include "common/net/socket_address.h"
#include "common/net/wire_security.h"

namespace tusk::net {
namespace {

constexpr std::chrono::seconds kRefusalLogInterval{10};

Published<AdmissionPolicy> admission_policy;
Published<std::string> host_names_of_pages;
std::atomic<TimePoint> next_refusal_log = TimePoint::min();

}  // namespace

PortRules OwnProtocolRules(RefusalWriter refuse) { return {WireSecurity::InUse() != nullptr, std::move(refuse)}; }

void UseAdmissionPolicy(AdmissionPolicy policy) {
  if (policy != AdmissionPolicyInUse()) admission_policy.Set(std::move(policy));
}

const AdmissionPolicy& AdmissionPolicyInUse() {
  static const auto* const closed = new AdmissionPolicy;
  const AdmissionPolicy* const policy = admission_policy.Get();
  return policy != nullptr ? *policy : *closed;
}

void UseHostNames(std::string names) {
  if (names != HostNamesInUse()) host_names_of_pages.Set(std::move(names));
}

std::string HostNamesInUse() {
  const std::string* const names = host_names_of_pages.Get();
  return names != nullptr ? *names : "";
}

Status CheckListeningSocket(int fd, uint32_t address, const PortRules& rules) {
  // A secured cluster works without its few ports that have no authentication. They stay closed to strangers.
  if (rules.authenticates || WireSecurity::InUse() != nullptr) return OkStatus();
  const AdmissionPolicy& policy = AdmissionPolicyInUse();
  TUSK_TRY(policy.CheckListeningAddress(address));
  // Local clients come from 127.0.0.1, or else from the address that they connect to.
  if (policy.TrustsAddress(IsLoopbackAddress(address) || address == INADDR_ANY ? kLoopbackAddress : address)) return OkStatus();
  const Status can_ask = CheckPeersCanBeFound(fd);
  if (can_ask.code() != Code::kFailedPrecondition) return can_ask;
  return InvalidArgument("local accounts cannot be told apart, because " + can_ask.message() +
                         "; secure the cluster, or admit them all with 127.0.0.0/8 and this machine's address in " +
                         std::string(kTrustedNetworksName));
}

Status CheckPeer(int fd) {
  sockaddr_in peer{};
  socklen_t length = sizeof(peer);
  if (::getpeername(fd, reinterpret_cast<sockaddr*>(&peer), &length) != 0) return Unavailable("the peer has gone");
  if (peer.sin_family != AF_INET && peer.sin_family != AF_UNIX) return {Code::kPermissionDenied, "only IPv4 is served"};
  const uint32_t address = peer.sin_family == AF_UNIX ? kLoopbackAddress : ntohl(peer.sin_addr.s_addr);
  return AdmissionPolicyInUse().Admit({address, [fd] { return FindPeerUid(fd); }, FindLocalAccount}, ::geteuid());
}

void LogRefusal(int fd, const Status& why) {
  // A peer that has hung up is most often the owner's, which has tried whether the port is open, or has lost patience.
  if (pollfd entry{fd, POLLRDHUP, 0}; ::poll(&entry, 1, 0) > 0) return;
  const TimePoint now = Clock::System().Now();
  if (now < next_refusal_log.load()) return;
  next_refusal_log = now + kRefusalLogInterval;
  sockaddr_in own{};
  socklen_t length = sizeof(own);
  const bool is_tcp = ::getsockname(fd, reinterpret_cast<sockaddr*>(&own), &length) == 0 && own.sin_family == AF_INET;
  LOG(WARNING) << "refused a client at " << (is_tcp ? ToText(own) : "a Unix socket") << ": " << why.message();
}

bool AdmitOrRefuse(int fd, const PortRules& rules) {
  if (rules.authenticates) return true;
  Status admitted = CheckPeer(fd);
  if (admitted.ok()) return true;
  LogRefusal(fd, admitted);
  // Clients of all protocols connect again after a closed connection, which is what an undecided peer should do.
  if (!rules.refuse || admitted.code() == Code::kUnavailable) return false;
  if (Descriptor copy(::fcntl(fd, F_DUPFD_CLOEXEC, 0)); copy.valid())
    SendRefusal(std::move(copy), rules.refuse, std::move(admitted));
  return false;
}

}  // namespace tusk::net
