#include "dfs/hadoop_rpc/namenode/service.h"

#include <glog/logging.h>
#include <kj/exception.h>

#include <boost/system/system_error.hpp>

#include "dfs/hadoop_rpc/namenode/handlers.h"

namespace tusk::dfs::hadoop {
namespace {

constexpr size_t kMaxErrorBytes = 32 << 10;  // Messages quote parts of the request.

Handlers ClientHandlers() {
  Handlers all;
  for (const auto topic : {ReadHandlers, NameHandlers, WriteHandlers, AttributeHandlers, SnapshotHandlers, AdminHandlers,
                           CorruptFileHandlers, TokenHandlers}) {
    all.merge(topic());
  }
  return all;
}

const Handler* FindHandler(const RpcCall& rpc) {
  static const Handlers client = ClientHandlers();
  static const Handlers ha_service = HaServiceHandlers();
  if (rpc.protocol != kClientProtocol && rpc.protocol != kHaServiceProtocol) return nullptr;
  const Handlers& handlers = rpc.protocol == kClientProtocol ? client : ha_service;
  const auto found = handlers.find(rpc.method);
  return found == handlers.end() ? nullptr : &found->second;
}

Status Threw(const RpcCall& rpc, const std::string& what) {
  LOG(ERROR) << "the handler of " << rpc.method << " threw: " << what;
  return Internal("the handler of " + rpc.method + " failed: " + what);
}

// Whether the status may only mean that this member does not lead, or stopped leading while the call waited.
bool SuggestsFailover(const Status& status) {
  return status.code() == Code::kNotLeader || status.code() == Code::kUnavailable || status.code() == Code::kCancelled;
}

}  // namespace

Task<void> Service::Serve(const RpcCall& rpc, const std::string& user, const rpc::CallContext& context, std::string& out,
                          const LoggedIn* logged_in) {
  const Handler* const handler = FindHandler(rpc);
  if (handler == nullptr) co_return AppendNoSuchMethod(rpc, "NameNode", out);
  Call call(backend_, synced_lengths_, rpc, user, context);
  call.logged_in = logged_in;
  Status status;
  if (user.empty()) {
    status = Status(Code::kPermissionDenied, "the connection names no user; set HADOOP_USER_NAME");
  } else if (handler->needs_active && backend_.role() != Backend::Role::kActive) {
    status = Status(Code::kNotLeader, "this NameNode is not active");
  } else {
    try {
      status = co_await handler->serve(call);
    } catch (const boost::system::system_error& error) {
      status = error.code() == asio::error::operation_aborted ? Cancelled("the NameNode is stopping") : Threw(rpc, error.what());
    } catch (const kj::Exception& error) {
      status = Threw(rpc, error.getDescription().cStr());
    } catch (const std::exception& error) {
      status = Threw(rpc, error.what());
    }
  }
  if (status.ok()) co_return AppendResponse(rpc, *call.response, out);
  if (SuggestsFailover(status) && backend_.role() == Backend::Role::kStandby) {
    co_return AppendError(rpc, kStandbyException,
                          "Operation " + rpc.method + " is not supported in state standby: " + status.message(), out);
  }
  AppendError(rpc, call.exception.empty() ? ExceptionOf(status, handler->kind) : call.exception,
              std::string_view(status.message()).substr(0, kMaxErrorBytes), out);
}

}  // namespace tusk::dfs::hadoop
