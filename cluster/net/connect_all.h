// Opens connections to many ports at once, and tells of each how long it took or why it failed. Nothing is sent over them.
//
// Thread: any; blocks at most `timeout` for each address of a name, and for as long as the resolver takes.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "common/net/endpoint.h"

namespace tusk::cluster {

struct ConnectOutcome {
  // kOpen; nothing listens; no answer at all; the name has no address; anything else that the kernel says.
  enum class Kind { kOpen, kRefused, kSilent, kNoSuchHost, kFailed };
  Kind kind = Kind::kSilent;
  std::string address;  // that the host's name leads to
  std::string reason;   // of kFailed
  double ms = 0;
  bool operator==(const ConnectOutcome&) const = default;
};

// "nothing listens there"; empty: it is open.
std::string WhyNot(const ConnectOutcome& outcome);

std::vector<ConnectOutcome> ConnectAll(const std::vector<net::Endpoint>& peers, std::chrono::milliseconds timeout);

}  // namespace tusk::cluster
