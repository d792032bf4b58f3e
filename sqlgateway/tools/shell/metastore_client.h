// Reads the objects of a Hive Metastore of version 1 to 4.
//
// Errors: kFailedPrecondition is the metastore's answer to one call. After any other, the connection is of no more use.
// Thread: one; blocks.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "common/base/try.h"
#include "common/net/socket.h"
#include "common/thrift/transport.h"
#include "sqlgateway/language/metastore/objects.h"

namespace tusk::sql::shell {

class MetastoreClient {
 public:
  // With the metastore's principal, it logs in with the user's Kerberos ticket.
  static Result<std::unique_ptr<MetastoreClient>> Connect(const std::string& uri, const std::string& principal);
  explicit MetastoreClient(net::Socket socket);

  template <class Object>
  Result<Object> Get(const std::string& method, std::vector<thrift::ThriftValue> arguments) {
    TUSK_ASSIGN(const thrift::ThriftValue result, Call(method, std::move(arguments)));
    return Decode<Object>(result);
  }
  Result<metastore::Table> GetTable(const std::string& database, const std::string& name);

 private:
  // kUnimplemented: this version lacks the method.
  Result<thrift::ThriftValue> Call(const std::string& method, std::vector<thrift::ThriftValue> arguments);
  template <class Object>
  static Result<Object> Decode(const thrift::ThriftValue& value) {
    Object object;
    metastore::ObjectReader in;
    in.Read(value, &object);
    if (!in.status().ok()) return FailedPrecondition(in.status().message());
    return object;
  }

  net::Socket socket_;
  thrift::Transport transport_;
  thrift::ThriftReader reader_;
  int32_t sequence_ = 0;
};

}  // namespace tusk::sql::shell
