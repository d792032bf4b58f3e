// Authentication of the gRPC calls to a tablet server. On a secured cluster, a call passes the gate before its request is read.
//
// Invariants: a method that the gate does not list is open only to holders of the cluster's secret, such as other tablet servers.
// Thread:     any.
#pragma once

#include <memory>

#include "common/config/config.h"
#include "common/grpc/call.h"
#include "common/net/tls.h"
#include "tablets/model/permissions.h"

namespace tusk::tablets {

// Returns null unless the cluster is secured.
Result<std::shared_ptr<const net::TlsContext>> ServerTlsOf(const config::Config& config);

// Also sets the call's user.
grpc::Status PassGate(serve::GrpcCall& call);

// kPermissionDenied: the call's token has been revoked since the call began.
Result<Caller> CallerOf(const serve::GrpcCall& call);

}  // namespace tusk::tablets
