#include "common/net/own_address.h"

#include <sys/socket.h>

#include <cerrno>
#include <system_error>

#include "common/base/try.h"
#include "common/net/host_addresses.h"
#include "common/net/local_socket.h"
#include "common/net/socket_address.h"

namespace tusk::net {
namespace {

// The kernel binds a socket only to an address of this machine.
bool IsLocalHost(const std::string& host) {
  const auto address = Resolve(Endpoint{host, 0});
  const Descriptor datagrams(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  return address.ok() && datagrams.valid() &&
         ::bind(datagrams.fd(), reinterpret_cast<const sockaddr*>(&*address), sizeof(sockaddr_in)) == 0;
}

}  // namespace

Result<std::string> OwnAddressTowards(const Endpoint& peer) {
  TUSK_ASSIGN(const std::vector<sockaddr_in> addresses, ResolveAll(peer));
  int error = 0;
  for (const sockaddr_in& there : addresses) {
    const Descriptor datagrams(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
    sockaddr_in here{};
    socklen_t length = sizeof(here);
    if (datagrams.valid() && ::connect(datagrams.fd(), reinterpret_cast<const sockaddr*>(&there), sizeof(there)) == 0 &&
        ::getsockname(datagrams.fd(), reinterpret_cast<sockaddr*>(&here), &length) == 0) {
      const std::string text = ToText(here);
      return text.substr(0, text.find(':'));
    }
    error = errno;
  }
  return Unavailable("cannot tell which address of this machine " + peer.ToString() +
                     " sees: " + std::generic_category().message(error) + "; is the network up?");
}

Result<Endpoint> FindOwnEndpoint(const std::vector<Endpoint>& masters, const std::string& own, std::string_view own_setting) {
  if (!own.empty()) {
    auto given = ParseEndpoint(own, masters.front().port);
    if (!given.ok()) return given.status().WithContext(std::string(own_setting));
    return given;
  }
  if (masters.size() == 1) return masters.front();
  std::vector<Endpoint> local;
  std::string all;
  for (const Endpoint& master : masters) {
    all += (all.empty() ? "" : ", ") + master.ToString();
    if (IsLocalHost(master.host)) local.push_back(master);
  }
  if (local.size() == 1) return local.front();
  return InvalidArgument("cannot tell which of the masters " + all +
                         " this one is: " + (local.empty() ? "none of them is" : "several of them are") +
                         " on this machine; set " + std::string(own_setting) + " to its address");
}

}  // namespace tusk::net
