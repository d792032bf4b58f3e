#include "common/net/host_addresses.h"

#include <arpa/inet.h>
#include <netdb.h>

#include <algorithm>
#include <cerrno>
#include <memory>
#include <string>
#include <system_error>

namespace tusk::net {

Result<std::vector<sockaddr_in>> ResolveAll(const Endpoint& endpoint) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(endpoint.port);
  if (inet_pton(AF_INET, endpoint.host.c_str(), &address.sin_addr) == 1) return std::vector{address};

  addrinfo hints{};
  hints.ai_family = AF_INET;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  const int error = getaddrinfo(endpoint.host.c_str(), nullptr, &hints, &found);
  const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> owner(found, &freeaddrinfo);
  if (error != 0 || found == nullptr) {
    const std::string why = error == EAI_SYSTEM ? std::generic_category().message(errno) : gai_strerror(error);
    return Unavailable("cannot find the address of the host \"" + endpoint.host + "\": " + why +
                       "; check the name or use an IPv4 address");
  }
  std::vector<sockaddr_in> addresses;
  for (const addrinfo* entry = found; entry != nullptr; entry = entry->ai_next) {
    address.sin_addr = reinterpret_cast<const sockaddr_in*>(entry->ai_addr)->sin_addr;
    const auto is_same = [&address](const sockaddr_in& other) { return other.sin_addr.s_addr == address.sin_addr.s_addr; };
    if (std::ranges::none_of(addresses, is_same)) addresses.push_back(address);
  }
  return addresses;
}

}  // namespace tusk::net
