#include "coordination/master/discovery.h"

#include <glog/logging.h>

#include <algorithm>
#include <thread>

#include "common/base/try.h"
#include "common/base/version.h"
#include "coordination/master/master_methods.h"
#include "coordination/master/status_wire.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::milliseconds kDiscoveryPause{50};
constexpr std::chrono::milliseconds kDiscoveryDeadline{1'000};
// Masters that start together wait for each other for a moment, which is not worth a warning.
constexpr std::chrono::seconds kFirstDiscoveryWarning{2};
constexpr std::chrono::seconds kDiscoveryWarningInterval{10};

Result<Founding> Concluded(Founding founding) {
  if (founding.action == Founding::Action::kRefuse) return FailedPrecondition(founding.why);
  return founding;
}

}  // namespace

MemberWords WordsOf(const MasterGroup::Options& options) {
  return {.noun = options.noun, .members_setting = options.addresses_setting, .command = options.admin_command};
}

std::vector<std::string> SortedAddresses(const MasterGroup::Options& options) {
  std::vector<std::string> addresses;
  for (const net::Endpoint& address : options.addresses) addresses.push_back(address.ToString());
  std::sort(addresses.begin(), addresses.end());
  return addresses;
}

Result<Founding> DiscoverGroup(const Clock& clock, const MasterGroup::Options& options, raft::NodeId id, uint64_t cluster_id,
                               bool has_state) {
  const MemberWords words = WordsOf(options);
  std::vector<std::string> addresses = SortedAddresses(options);
  MasterPeer self{.address = options.self.ToString()};
  self.status = {.group = options.name, .id = id, .address = self.address, .version = std::string(Version())};
  self.facts = {.cluster_id = cluster_id, .has_state = has_state, .lost_state = options.may_found.message()};
  for (const std::string& address : addresses) self.facts.addresses += (self.facts.addresses.empty() ? "" : ",") + address;
  std::erase(addresses, self.address);
  if (addresses.empty()) return Concluded(DecideFounding(self, {}, words));

  LoopThread loop("discovery");
  rpc::Client::Options calls;
  calls.backoff_max = kDiscoveryPause;
  calls.breaker_open = kDiscoveryPause;
  rpc::Client client(loop, calls);
  rpc::Server server(loop, {.name = options.name});
  server.Handle(kMasterStatus, [&](const rpc::CallContext&, auto, auto reply) -> Task<Status> {
    MasterStatus status = self.status;
    status.wall_time_ms = clock.WallMillis();
    WriteMasterStatus(status, self.facts, reply);
    co_return OkStatus();
  });
  // Clients and workers that come early must try again, and not conclude that this is the wrong service.
  server.HandleOthers(Unavailable("the " + options.noun + " at " + self.address + " is waiting for the other masters"));
  TUSK_TRY(server.Start(options.self));

  const TimePoint begun = Clock::System().Now();
  for (TimePoint warn_at = begun + kFirstDiscoveryWarning;; std::this_thread::sleep_for(kDiscoveryPause)) {
    std::vector<MasterPeer> others;
    for (const std::string& address : addresses)
      others.push_back(loop.RunBlocking(AskMaster(client, clock, address, kDiscoveryDeadline)));
    Founding founding = DecideFounding(self, others, words);
    if (founding.action != Founding::Action::kWait) return Concluded(std::move(founding));
    if (options.cancelled && options.cancelled())
      return Cancelled("stopped while waiting for the other masters: " + founding.why);
    const TimePoint now = Clock::System().Now();
    if (now - begun >= options.discovery_timeout) return Unavailable("no group has formed: " + founding.why);
    if (now >= warn_at) {
      LOG(WARNING) << "waiting for the other masters: " << founding.why;
      warn_at = now + kDiscoveryWarningInterval;
    }
    loop.CallBlocking([&] { self.status.problems = {founding.why}; });
  }
}

}  // namespace tusk::coordination
