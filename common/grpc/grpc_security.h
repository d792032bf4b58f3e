// TLS and authentication for Tusk's gRPC services. On a secured cluster a call has the header `authorization: Bearer TOKEN`.
// Elsewhere it may state its user in the header `x-tusk-user`.
//
// Thread: any.
#pragma once

#include <grpcpp/security/server_credentials.h>
#include <grpcpp/server_context.h>

#include <memory>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/net/token.h"

namespace tusk::security {

inline constexpr char kAuthorizationHeader[] = "authorization", kUserHeader[] = "x-tusk-user";

// The server loads changed files within two seconds, unless they are damaged.
Result<std::shared_ptr<grpc::ServerCredentials>> GrpcServerTls(const std::string& certificate, const std::string& key);

// Returns an empty text if the call has no such header.
std::string_view HeaderOf(const grpc::ServerContext& call, const char* name);
// Parses the value of the authorization header. The token is not verified.
Result<net::Token> ParseBearerToken(std::string_view authorization);
// For trust authentication: returns the user that the call states, or else the user of this process.
Result<std::string> StatedUserOf(const grpc::ServerContext& call);

}  // namespace tusk::security
