#include "cluster/net/connect_all.h"

#include <arpa/inet.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <map>
#include <system_error>

#include "common/base/clock.h"
#include "common/net/host_addresses.h"
#include "common/net/socket.h"

namespace tusk::cluster {
namespace {

constexpr size_t kAtOnce = 256;  // as many descriptors

using Kind = ConnectOutcome::Kind;

void EndWith(int error, TimePoint begin, ConnectOutcome* outcome) {
  outcome->ms = std::chrono::duration<double, std::milli>(Clock::System().Now() - begin).count();
  outcome->kind = error == 0                                    ? Kind::kOpen
                  : error == ECONNREFUSED                       ? Kind::kRefused
                  : error == ETIMEDOUT || error == EHOSTUNREACH ? Kind::kSilent
                                                                : Kind::kFailed;
  if (outcome->kind == Kind::kFailed) outcome->reason = std::generic_category().message(error);
}

struct Attempt {
  net::Socket socket;
  TimePoint begin;
  ConnectOutcome* outcome = nullptr;
};

void Await(std::vector<Attempt>* open, TimePoint end) {
  // Who has not answered at the last look is silent. That look is taken also by a process that was held up beyond the end.
  for (bool last = false; !open->empty() && !last;) {
    const auto left = std::max<int64_t>(0, std::chrono::ceil<std::chrono::milliseconds>(end - Clock::System().Now()).count());
    last = left == 0;
    std::vector<pollfd> entries;
    for (const Attempt& attempt : *open) entries.push_back({attempt.socket.fd(), POLLOUT, 0});
    if (::poll(entries.data(), entries.size(), static_cast<int>(left)) < 0 && errno != EINTR) return;
    for (size_t i = entries.size(); i-- > 0;) {
      if (entries[i].revents == 0) continue;
      int error = 0;
      socklen_t length = sizeof(error);
      if (::getsockopt(entries[i].fd, SOL_SOCKET, SO_ERROR, &error, &length) != 0) error = errno;
      EndWith(error, (*open)[i].begin, (*open)[i].outcome);
      open->erase(open->begin() + static_cast<ptrdiff_t>(i));
    }
  }
}

// Nothing: it has ended at once.
void Begin(const sockaddr_in& address, ConnectOutcome* outcome, std::vector<Attempt>* open) {
  Attempt attempt{net::Socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)), Clock::System().Now(), outcome};
  if (!attempt.socket.valid()) return EndWith(errno, attempt.begin, outcome);
  if (::connect(attempt.socket.fd(), reinterpret_cast<const sockaddr*>(&address), sizeof(address)) == 0) {
    return EndWith(0, attempt.begin, outcome);
  }
  if (errno != EINPROGRESS) return EndWith(errno, attempt.begin, outcome);
  open->push_back(std::move(attempt));
}

}  // namespace

std::string WhyNot(const ConnectOutcome& outcome) {
  switch (outcome.kind) {
    case Kind::kOpen: return "";
    case Kind::kRefused: return "nothing listens there";
    case Kind::kSilent: return "no answer";
    case Kind::kNoSuchHost: return "no such host";
    case Kind::kFailed: return outcome.reason;
  }
  return "";
}

std::vector<ConnectOutcome> ConnectAll(const std::vector<net::Endpoint>& peers, std::chrono::milliseconds timeout) {
  std::vector<ConnectOutcome> outcomes(peers.size());
  std::map<std::string, Result<std::vector<sockaddr_in>>> addresses;
  size_t rounds = 1;
  for (const net::Endpoint& peer : peers) {
    if (!addresses.contains(peer.host)) addresses.emplace(peer.host, net::ResolveAll({peer.host, 1}));
    if (const auto& found = addresses.at(peer.host); found.ok()) rounds = std::max(rounds, found->size());
  }
  for (size_t done = 0; done < peers.size(); done += kAtOnce) {
    // Each round tries the next address of the peers that are not open yet.
    for (size_t round = 0; round < rounds; ++round) {
      std::vector<Attempt> open;
      const TimePoint end = Clock::System().Now() + timeout;
      for (size_t i = done; i < std::min(done + kAtOnce, peers.size()); ++i) {
        const auto& found = addresses.at(peers[i].host);
        if (!found.ok()) outcomes[i].kind = Kind::kNoSuchHost;
        if (!found.ok() || round >= found->size() || outcomes[i].kind == Kind::kOpen) continue;
        sockaddr_in address = (*found)[round];
        address.sin_port = htons(peers[i].port);
        std::array<char, INET_ADDRSTRLEN> text{};
        outcomes[i] = ConnectOutcome();
        outcomes[i].address = ::inet_ntop(AF_INET, &address.sin_addr, text.data(), text.size());
        Begin(address, &outcomes[i], &open);
      }
      Await(&open, end);
    }
  }
  return outcomes;
}

}  // namespace tusk::cluster
