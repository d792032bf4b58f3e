// Serves ports on one event loop for each processor. A connection stays on its loop, and a call has no thread of its own.
//
// Thread: one that is none of the loops.
#pragma once

#include <memory>
#include <vector>

#include "common/net/endpoint.h"
#include "common/net/port_rules.h"
#include "common/net/tls.h"
#include "common/serve/protocol.h"

namespace tusk::serve {

struct Port {
  net::Endpoint endpoint;
  // It is called on the connection's loop.
  std::function<std::shared_ptr<Protocol>(Link)> open;
  net::PortRules rules = {};
  // If this is given, clients must speak TLS, in which the server offers HTTP/2.
  std::shared_ptr<const net::TlsContext> http2_tls = nullptr;
};

class ProtocolServer {
 public:
  ProtocolServer(size_t max_bytes, size_t max_threads);
  ~ProtocolServer();

  Status Listen(Port port);
  // Gives the calls under way this long, cancels the rest, and waits until they have ended.
  void Stop(Duration patience);
  CallResources& resources() { return resources_; }

 private:
  struct Loop;
  struct Listener;

  void AwaitClient(Listener& listener);
  void Accept(Listener& listener);

  // These come first, because a thread of the resources may still be returning from a post.
  std::vector<std::unique_ptr<Loop>> loops_;
  CallResources resources_;
  std::vector<std::unique_ptr<Listener>> listeners_;
  size_t next_loop_ = 0;
};

}  // namespace tusk::serve
