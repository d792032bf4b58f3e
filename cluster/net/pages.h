// What each daemon tells over HTTP about the network, beside its other pages: for `tusk net` and `tusk doctor`. Nothing is changed.
//
//   /network/host.json     its machine: clock, limits, counters (host_facts.h)
//   /network/peers.json    its request channels: who is connected, busy, waited for, cut off (common/rpc/peer_report.h)
//   /network/sockets.json  the TCP connections of its machine (tcp_sockets.h); own_sockets.json counts its own by state
//   /network/reach.json    measures the route from it to all daemons of its own cluster, and to nobody else (reach.h); one at a time
//   /network/bytes         ?count=N, up to 4 MiB: for measuring how fast they come
//
// Thread: where the routes are added.
#pragma once

#include <string>

#include "common/config/config.h"
#include "common/http/http_server.h"

namespace tusk::cluster {

// `role`: the daemon that this process is.
void AddNetworkPages(http::HttpServer& server, const std::string& role, const config::Config& config);

}  // namespace tusk::cluster
