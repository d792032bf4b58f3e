// The server's side of one connection, without its socket, so that tests and fuzzers can drive it.
//
// Thread: the connection's loop. Owner: the connection, and the coroutines of its calls.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "common/base/clock.h"
#include "common/serve/call_resources.h"

namespace tusk::serve {

struct Link {
  asio::io_context& loop;
  CallResources& resources;
  std::string peer_address;
  // Says that there is output, or that WantsInput or IsFinished has changed. It calls nothing before it returns.
  std::function<void()> wake;
  std::shared_ptr<MemoryBudget::Account> account = resources.memory().OpenAccount(peer_address);
};

class Protocol {
 public:
  // Output is taken in pieces of about this size.
  static constexpr size_t kOutputBytes = 256 << 10;

  virtual ~Protocol() = default;

  virtual bool WantsInput() const = 0;
  virtual void Receive(std::string_view bytes) = 0;
  // `out` is empty, and stays so if there is nothing to send.
  virtual void TakeOutput(std::string* out) = 0;
  // Whether the connection can be closed once the output is sent.
  virtual bool IsFinished() const = 0;
  // This is called about once a second, for timeouts.
  virtual void Tick(TimePoint now) = 0;
  // The server stops: no more calls are taken.
  virtual void Drain() = 0;
  // The connection is closed. All calls must end soon.
  virtual void Close() = 0;
};

}  // namespace tusk::serve
