// One connection of the data port: requests one after another until the peer leaves.
//
// Every byte that arrives is checked before memory is taken for it; garbage ends the connection with one log line.
// Thread: one per connection (net::DataServer).
#pragma once

#include <chrono>

#include "common/base/clock.h"
#include "common/net/connection_share.h"
#include "dfs/datanode/pipeline/pipeline_context.h"

namespace tusk::dfs::datanode {

inline constexpr auto kIdleConnection = std::chrono::minutes(2);
// After its start a node hears clients that found it through an older answer of the NameNode before it has registered: it is
// faster to wait for that than to send them elsewhere. Less than what a reader waits before it asks another replica and gives up.
inline constexpr std::chrono::milliseconds kPatienceForKeys{2'000};

// Calls `serve`, and records how long it took if it succeeds.
template <class Serve>
Status Timed(observe::Histogram& seconds, const Serve& serve) {
  const TimePoint begin = Clock::System().Now();
  const Status served = serve();
  if (served.ok()) seconds.Observe(std::chrono::duration<double>(Clock::System().Now() - begin).count());
  return served;
}

// Null stands for a connection that counts against no user's share.
using CountedConnection = net::ConnectionShare::Connection*;

// Counts the connection for the user of a block token that has been checked. kUnavailable: that user has no room.
Status ClaimConnection(CountedConnection connection, std::string_view token);

void ServeConnection(PipelineContext& context, net::Socket& socket, CountedConnection connection = nullptr);

}  // namespace tusk::dfs::datanode
