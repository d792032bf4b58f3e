// What a daemon's pages answer: whether it is ready (/readyz), its figures (/status.json), and whatever else they have.
// Thread: any; blocks at most `timeout` in all, and for as long as the resolver takes where the host is a name.
#pragma once

#include <chrono>
#include <string>

#include "common/base/result.h"
#include "common/http/client_message.h"
#include "common/net/endpoint.h"

namespace tusk::cluster {

// kUnavailable: nobody listens, or what answers is not HTTP. An answer is at most 16 MiB.
Result<http::ClientResponse> HttpAsk(const net::Endpoint& server, const std::string& path, std::chrono::milliseconds timeout);

// The body of a 200 answer; kUnavailable with the body of any other, or when nobody listens.
Result<std::string> HttpGet(const net::Endpoint& server, const std::string& path, std::chrono::milliseconds timeout);

// ok, or kAlreadyExists "... is in use": tries to bind.
Status CheckPortFree(const net::Endpoint& endpoint);

// Judges the answer of /readyz. A NameNode that an operator holds in safe mode has started, and will not get any readier.
bool HasStarted(const Result<std::string>& readiness);

}  // namespace tusk::cluster
