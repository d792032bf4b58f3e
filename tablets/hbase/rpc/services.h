// The calls of HBase's services for clients, masters and administration, and what they share. Every tablet server has them all.
//
// A call for a region is never forwarded: its client is told to look the region up again.
// Thread: any.
#pragma once

#include <functional>
#include <map>
#include <mutex>

#include "tablets/hbase/rpc/exceptions.h"
#include "tablets/hbase/rpc/meta_table.h"
#include "tablets/hbase/rpc/query.h"
#include "tablets/hbase/rpc/session.h"
#include "tablets/hbase/rpc/waiting_scanners.h"
#include "tablets/server/loop_router.h"
#include "tablets/server/tablet_server.h"

namespace tusk::tablets::hbase {

struct Region {
  bool is_meta() const { return tablet == nullptr; }

  std::shared_ptr<const Table> table;
  std::shared_ptr<const TabletEntry> tablet;
};

class Services {
 public:
  using Method = std::function<Task<Status>(RpcCall*)>;

  Services(TabletServer& tablet_server, LoopRouter& loop_router) : server(tablet_server), router(loop_router) {}

  std::shared_ptr<const CatalogView> view() const { return server.context().follower.view(); }
  // Errors: kNotLeader if this server does not serve it.
  Result<Region> FindRegion(const Caller& caller, const std::string& name, Permission permission) const;
  // This blocks.
  Result<std::shared_ptr<const Table>> FindTable(const Caller& caller, const pb::TableName& name, Permission permission) const;

  // Adds a method that blocks, and therefore gets a thread.
  template <class Request, class Reply>
  void Add(const char* name, Result<Reply> (*method)(Services&, const RpcCall&, const Request&)) {
    methods[name] = [this, method](RpcCall* call) {
      return router.RunBlocking(call->caller.user, [this, method, call]() -> Status {
        TUSK_ASSIGN(const Request request, Decode<Request>(call->request));
        TUSK_ASSIGN(const Reply reply, method(*this, *call, request));
        call->reply = reply.SerializeAsString();
        return OkStatus();
      });
    };
  }
  void Add(const char* name, Task<Status> (*method)(Services*, RpcCall*)) { methods[name] = std::bind_front(method, this); }

  TabletServer& server;
  LoopRouter& router;
  std::map<std::string, Method, std::less<>> methods;
  WaitingScanners scanners;
};

void AddRowCalls(Services& services);
void AddScanCalls(Services& services);
void AddTableCalls(Services& services);
void AddNamespaceCalls(Services& services);
void AddClusterCalls(Services& services);

// Errors: kNotFound, with the name of HBase's exception.
Result<pb::Namespace> FindNamespace(Services& services, const std::string& name);
Status CheckIsEnabled(const Table& table);

pb::Number NumberMessage(int64_t number);
// Returns the message whose only field is this one.
pb::Text Enclosed(const google::protobuf::MessageLite& message);
// A change of the schema is complete when its call returns, so all have one procedure, which has finished.
inline pb::Number FinishedProcedure() { return NumberMessage(1); }

}  // namespace tusk::tablets::hbase
