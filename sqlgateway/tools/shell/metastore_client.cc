#include "sqlgateway/tools/shell/metastore_client.h"

#include "common/login/gssapi_sasl.h"
#include "common/login/logins.h"
#include "common/text/ascii.h"
#include "sqlgateway/language/metastore/calls.h"

namespace tusk::sql::shell {

MetastoreClient::MetastoreClient(net::Socket socket)
    : socket_(std::move(socket)),
      transport_([this](std::span<std::byte> out) { return socket_.ReadSome(out); },
                 [this](std::span<const std::byte> data) { return socket_.WriteFully(data); }),
      reader_([this](std::span<std::byte> out) { return transport_.ReadSome(out); }) {}

Result<std::unique_ptr<MetastoreClient>> MetastoreClient::Connect(const std::string& uri, const std::string& principal) {
  constexpr std::string_view kScheme = "thrift://";
  if (!uri.starts_with(kScheme) || uri.find(',') != std::string::npos)
    return InvalidArgument("write the address of one metastore, as thrift://HOST:9083");
  TUSK_ASSIGN(const net::Endpoint endpoint,
              net::ParseEndpoint(std::string(text::Trim(std::string_view(uri).substr(kScheme.size()), "/")), 9083));
  TUSK_ASSIGN(net::Socket socket, net::Socket::Connect(endpoint, std::chrono::seconds(20), {.foreign = true}));
  auto client = std::make_unique<MetastoreClient>(std::move(socket));
  if (!principal.empty()) {
    TUSK_TRY(client->socket_.SetTimeout(std::chrono::seconds(30)));
    const auto mechanism = std::make_shared<login::GssapiSaslClient>(login::PrincipalAt(principal, endpoint.host));
    TUSK_TRY(client->transport_.LogIn("GSSAPI", mechanism).WithContext("cannot log in with Kerberos"));
  }
  // This is the default of hive.metastore.client.socket.timeout.
  TUSK_TRY(client->socket_.SetTimeout(std::chrono::minutes(10)));
  return client;
}

Result<thrift::ThriftValue> MetastoreClient::Call(const std::string& method, std::vector<thrift::ThriftValue> arguments) {
  ++sequence_;
  TUSK_TRY(transport_.Write(
      thrift::EncodeMessage({.method = method, .sequence = sequence_}, metastore::StructOf(std::move(arguments)))));
  TUSK_ASSIGN(thrift::ThriftMessage reply, reader_.Read());
  if (reply.header.sequence != sequence_) return Corruption("the reply to " + method + " belongs to another call");
  if (!reply.body.ok()) return FailedPrecondition("the reply to " + method + " is too large");
  if (reply.header.kind == thrift::MessageKind::kException) {
    const bool is_unknown = metastore::FieldOf(*reply.body, 2).number == metastore::kUnknownMethod;
    return Status(is_unknown ? Code::kUnimplemented : Code::kFailedPrecondition,
                  method + ": " + metastore::FieldOf(*reply.body, 1).bytes);
  }
  if (reply.body->parts.empty()) return FailedPrecondition(method + " has returned nothing");
  thrift::ThriftValue& result = reply.body->parts[0];
  if (result.id != 0) return FailedPrecondition(method + ": " + metastore::FieldOf(result, 1).bytes);
  return std::move(result);
}

// Hive 1 has only get_table, and Hive 4 only get_table_req.
Result<metastore::Table> MetastoreClient::GetTable(const std::string& database, const std::string& name) {
  const std::vector<thrift::ThriftValue> names{metastore::ToThrift(database), metastore::ToThrift(name)};
  const Result<thrift::ThriftValue> reply = Call("get_table_req", {metastore::StructOf(names)});
  if (reply.status().code() == Code::kUnimplemented) return Get<metastore::Table>("get_table", names);
  TUSK_TRY(reply.status());
  return Decode<metastore::Table>(metastore::FieldOf(*reply, 1));
}

}  // namespace tusk::sql::shell
