// Sends a user's request on to a daemon. In a secured cluster the connection proves the user's token, not the console's secret,
// so the daemon applies that user's rights.
//
// Errors: kUnavailable, with a sentence for the user, if none of the daemons answers.
// Thread: any; blocks.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "cluster/console/protocol/cluster_probes.h"
#include "cluster/console/web/caller.h"
#include "common/http/http_client.h"
#include "common/net/wire_security.h"

namespace tusk::console {

// Returns null in a cluster that is not secured, and for a caller who has proved to be a daemon.
Result<std::shared_ptr<const net::WireSecurity>> CredentialsOf(const Caller& caller);

// Returns the path and the query, encoded again.
std::string EncodeTarget(const std::string& path, const std::multimap<std::string, std::string>& query);

// Asks the daemons in turn, until one answers that is not a standby. There is at least one.
Result<http::ClientResponse> GetAsUser(const std::vector<Daemon>& daemons, const std::string& target, const Caller& caller);

// Passes a request of WebHDFS to the first NameNode that takes the connection, and answers it. Bodies of any size are streamed.
// A request that has been sent is never repeated.
void ForwardWebHdfs(http::Exchange& exchange, const std::vector<Daemon>& namenodes, const Caller& caller);

}  // namespace tusk::console
