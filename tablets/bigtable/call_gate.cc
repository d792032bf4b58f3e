#include "tablets/bigtable/call_gate.h"

#include <algorithm>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/grpc/grpc_security.h"
#include "common/net/token_state.h"
#include "common/net/wire_security.h"
#include "common/security/settings.h"
#include "tablets/protocol/credentials.h"

namespace tusk::tablets {
namespace {

// Add a method only when its handler checks the caller's permission, and tests/system/tablets/test_security.py shows that it does.
constexpr std::string_view kMethodsForUsers[] = {
    "/google.bigtable.v2.Bigtable/ReadRows",
    "/google.bigtable.v2.Bigtable/MutateRow",
    "/google.bigtable.v2.Bigtable/MutateRows",
    "/google.bigtable.v2.Bigtable/CheckAndMutateRow",
    "/google.bigtable.v2.Bigtable/ReadModifyWriteRow",
    "/google.bigtable.v2.Bigtable/SampleRowKeys",
    "/google.bigtable.v2.Bigtable/PingAndWarm",
    "/google.bigtable.v2.Bigtable/GenerateInitialChangeStreamPartitions",
    "/google.bigtable.v2.Bigtable/ReadChangeStream",
    "/tusk.tablets.wire.TableStreams/ReadChanges",
    "/tusk.tablets.wire.TableStreams/WriteOnce",
    "/google.bigtable.admin.v2.BigtableTableAdmin/CreateTable",
    "/google.bigtable.admin.v2.BigtableTableAdmin/GetTable",
    "/google.bigtable.admin.v2.BigtableTableAdmin/ListTables",
    "/google.bigtable.admin.v2.BigtableTableAdmin/UpdateTable",
    "/google.bigtable.admin.v2.BigtableTableAdmin/DeleteTable",
    "/google.bigtable.admin.v2.BigtableTableAdmin/UndeleteTable",
    "/google.bigtable.admin.v2.BigtableTableAdmin/PurgeTable",
    "/google.bigtable.admin.v2.BigtableTableAdmin/CompactRows",
    "/google.bigtable.admin.v2.BigtableTableAdmin/ModifyColumnFamilies",
    "/google.bigtable.admin.v2.BigtableTableAdmin/DropRowRange",
    "/google.bigtable.admin.v2.BigtableTableAdmin/GenerateConsistencyToken",
    "/google.bigtable.admin.v2.BigtableTableAdmin/CheckConsistency",
    "/google.bigtable.admin.v2.BigtableTableAdmin/GetIamPolicy",
    "/google.bigtable.admin.v2.BigtableTableAdmin/SetIamPolicy",
    "/google.bigtable.admin.v2.BigtableTableAdmin/TestIamPermissions",
    "/tusk.tablets.wire.Snapshots/Take",
    "/tusk.tablets.wire.Snapshots/Read",
    "/tusk.tablets.wire.Snapshots/Renew",
    "/tusk.tablets.wire.Snapshots/Release",
    "/tusk.tablets.wire.BulkLoad/BeginLoad",
    "/tusk.tablets.wire.BulkLoad/LoadRows",
    "/tusk.tablets.wire.BulkLoad/EndLoad",
};

struct Bearer {
  std::string user;
  bool has_secret = false;
};

Result<Bearer> VerifyBearer(std::string_view authorization, int64_t now_s) {
  static const net::WireKey kSecret = *net::WireSecurity::InUse()->secret(), kAdministratorKey = AdministratorKey(kSecret);
  const auto token = security::ParseBearerToken(authorization);
  if (token.ok() && net::Holds(*token, kAdministratorKey, now_s)) return Bearer{token->identity.user, true};
  if (!token.ok() || !net::Holds(*token, kSecret, now_s)) {
    return Status(Code::kPermissionDenied,
                  "the call has no valid token; send `authorization: Bearer TOKEN` with one from `tusk security token`");
  }
  TUSK_TRY(net::CheckNotRevoked(token->identity));
  return Bearer{token->identity.user, false};
}

}  // namespace

grpc::Status PassGate(serve::GrpcCall& call) {
  if (net::WireSecurity::InUse() == nullptr) {
    if (Result<Caller> caller = CallerOf(call); caller.ok()) call.set_user(std::move(caller->user));
    return grpc::Status::OK;
  }
  const Result<Bearer> bearer = VerifyBearer(call.Header(security::kAuthorizationHeader), net::SecondsNow());
  if (!bearer.ok()) {
    return {bearer.status().code() == Code::kUnavailable ? grpc::UNAVAILABLE : grpc::UNAUTHENTICATED, bearer.status().message()};
  }
  call.set_user(bearer->user);
  const std::string_view method = call.method();
  if (bearer->has_secret || std::ranges::find(kMethodsForUsers, method) != std::end(kMethodsForUsers)) return grpc::Status::OK;
  // Google's clients take UNIMPLEMENTED as a sign to do without a feature.
  return {method.starts_with("/google.") ? grpc::UNIMPLEMENTED : grpc::PERMISSION_DENIED,
          "the call " + std::string(method) + " is not available to the users of a secured cluster"};
}

Result<std::shared_ptr<const net::TlsContext>> ServerTlsOf(const config::Config& config) {
  const net::WireSecurity* const in_use = net::WireSecurity::InUse();
  if (in_use == nullptr) return std::shared_ptr<const net::TlsContext>();
  if (!in_use->secret()) return InvalidArgument("tablet servers authenticate users by their tokens; set security.secret_file");
  const std::string certificate = config.Get(security::kCertificate);
  if (certificate.empty()) return InvalidArgument("tokens travel in TLS only; set security.certificate");
  return net::TlsContext::ForServer({certificate, config.Get(security::kCertificateKey), {}});
}

Result<Caller> CallerOf(const serve::GrpcCall& call) {
  // This user can read and change the tables' files anyway.
  static const std::string kServersUser = LoginName();
  if (net::WireSecurity::InUse() == nullptr) {
    TUSK_ASSIGN(const std::string user, security::StatedUserOf(call.Header(security::kUserHeader)));
    return Caller{user, user == kServersUser};
  }
  // The gate has checked the time. A call goes on when its token expires, as connections to the other services do.
  TUSK_ASSIGN(const Bearer bearer, VerifyBearer(call.Header(security::kAuthorizationHeader), 0));
  return Caller{bearer.user, bearer.has_secret || bearer.user == kServersUser};
}

}  // namespace tusk::tablets
