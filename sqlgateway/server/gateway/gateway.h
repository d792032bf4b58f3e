// The SQL gateway: takes clients of PostgreSQL's protocol and gives what they say to worker processes. It understands no SQL itself.
//
// Thread: one loop has all sessions and workers; Start, Stop and the rest from the owner's thread.
#pragma once

#include <memory>
#include <string>

#include "common/config/config.h"
#include "common/net/endpoint.h"

namespace tusk::sql::gateway {

class Gateway {
 public:
  // `program`: that of the workers. kAlreadyExists: a port is in use.
  // `view_program` is tusk_sqlviews, and tusk_sqlsubscriptions is beside it. Without it, the gateway starts neither.
  static Result<std::unique_ptr<Gateway>> Start(const config::Config& config, const std::string& program,
                                                const std::string& view_program = {});
  ~Gateway();  // Stop()

  // Statements that run get a few seconds to end; then clients are told 57P01.
  void Stop();
  net::Endpoint endpoint() const;
  net::Endpoint http_endpoint() const;

 private:
  struct Impl;
  explicit Gateway(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace tusk::sql::gateway
