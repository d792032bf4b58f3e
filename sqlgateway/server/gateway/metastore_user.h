// The user of a connection to the metastore's port, and the calls that are about users.
//
// Errors: kPermissionDenied.
// Thread: that of the connection.
#pragma once

#include <optional>
#include <string>

#include "common/login/logins.h"
#include "common/thrift/transport.h"
#include "sqlgateway/language/metastore/calls.h"

namespace tusk::sql::gateway {

class MetastoreUser {
 public:
  // `logins` is null unless the cluster is secured. `address` is that of the client.
  MetastoreUser(const login::Logins* logins, std::string address) : logins_(logins), address_(std::move(address)) {}

  Result<thrift::Transport::ServerMechanism> FindMechanism(const std::string& name);
  bool must_log_in() const { return logins_ != nullptr && !login_; }
  // Fails without a login that is still valid. An unsecured client that has given no name is the gateway's user, as in Hive.
  Result<std::string> Name() const;
  // Takes a call for which metastore::IsAboutUser holds.
  Result<thrift::ThriftValue> Answer(const metastore::Request& request);

 private:
  thrift::Transport::ServerMechanism WithKerberos();
  thrift::Transport::ServerMechanism WithToken();

  const login::Logins* const logins_;
  const std::string address_;
  std::optional<login::Login> login_;
  std::string claimed_name_;
};

}  // namespace tusk::sql::gateway
