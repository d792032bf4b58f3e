// What a server says about its port, so that admission.h can guard it. The defaults close the port.
//
// Thread: values.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "common/base/status.h"

namespace tusk::net {

// All that a refused peer is told in answer to what it has sent so far.
struct Refusal {
  std::string reply = {};
  // Nothing more will be said.
  bool is_complete = false;
};
// Puts `why` into the words of a protocol. It is called with more and more of the peer's bytes, and each reply must begin with the
// previous one. It runs on any thread, also after the server has ended, so it must refer to nothing.
using RefusalWriter = std::function<Refusal(std::string_view received, const Status& why)>;

struct PortRules {
  // Set this only if the port serves nobody who has not proved who they are. It then takes connections from everybody.
  bool authenticates = false;
  // Without it, a refused connection is just closed.
  RefusalWriter refuse = nullptr;
};

// The rules for Tusk's own protocols, which authenticate if this process is secured.
PortRules OwnProtocolRules(RefusalWriter refuse = nullptr);

}  // namespace tusk::net
