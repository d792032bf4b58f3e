// The NameNode's methods on the request channel: decodes, measures, waits until this member may answer, calls one
// operation, encodes, and notes the request in the audit log, if there is one.
//
// Thread: namespace loop. Owner: NameNode; member, metrics and audit log must outlive the server.
#pragma once

#include <capnp/any.h>

#include <functional>

#include "common/observe/metrics.h"
#include "common/rpc/server.h"
#include "dfs/namenode/audit/audit_log.h"

namespace tusk::dfs::namenode {

class Member;

// Serves a method for a caller in this process, as for one on the request channel. The arguments must outlive the task.
using LocalService = std::function<Task<Status>(uint16_t method, const rpc::CallContext& call, capnp::AnyStruct::Reader request,
                                                capnp::AnyStruct::Builder reply, bool audited)>;

LocalService BindService(rpc::Server& server, Member& member, observe::Metrics& metrics, AuditLog* audit);

}  // namespace tusk::dfs::namenode
