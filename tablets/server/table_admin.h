// Creates, changes and deletes tables, for every interface. Each call returns only when all servers know of its change.
//
// Thread: any.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "tablets/model/permissions.h"
#include "tablets/server/peers.h"

namespace tusk::tablets {

struct TabletLocation {
  std::string id;
  KeyRange range;
  // It is empty while no live server owns the tablet.
  std::string address;
};

class TableAdmin {
 public:
  TableAdmin(const ServerContext& context, Peers& peers, std::chrono::microseconds keep_dropped)
      : context_(context), peers_(peers), keep_dropped_(keep_dropped) {}

  // Has every change run this before it returns. Call it before the server starts.
  void AfterEachChange(std::function<Status()> action) { after_change_ = std::move(action); }

  // A tablet begins at each of the `splits`. A table without an owner is open only to administrators.
  Result<wire::TableRecord> Create(const std::string& name, const admin::Table& definition, std::vector<std::string> splits,
                                   const std::string& owner = "");
  Result<wire::TableRecord> Create(wire::TableRecord record, std::vector<std::string> splits);
  Result<wire::TableRecord> Modify(const Table& table, const Repeated<admin::ModifyColumnFamiliesRequest::Modification>& changes);
  Result<wire::TableRecord> SetPolicy(const Caller& caller, const Table& table, const iam::Policy& policy);
  Status SetDisabled(const Table& table, bool is_disabled);
  Result<wire::TableRecord> Update(const Table& table, const admin::Table& update, const google::protobuf::FieldMask& mask);
  // `change` may be called several times.
  Result<wire::TableRecord> Change(const Table& table, const std::function<Result<wire::TableRecord>(wire::TableRecord)>& change);
  // As Change, but the table also loses its rows, and has one tablet afterwards.
  Status Replace(const Table& table, const std::function<Result<wire::TableRecord>(wire::TableRecord)>& change);
  Status Delete(const Table& table);
  // These mean the last dropped table of that name which the caller may administer.
  Result<wire::TableRecord> Undelete(const Caller& caller, const std::string& name);
  Status Purge(const Caller& caller, const std::string& name);
  Status PurgeExpired();
  // Returns tablets that cover all rows, in their order.
  Result<std::vector<TabletLocation>> Locate(const Table& table);
  // In the order of their names.
  Result<std::vector<std::shared_ptr<const Table>>> List();
  // Whether the namespace was created, or has a table.
  Result<bool> HasNamespace(const std::string& name);

 private:
  Status TellAllServers();

  const ServerContext& context_;
  Peers& peers_;
  const std::chrono::microseconds keep_dropped_;
  std::function<Status()> after_change_;
};

}  // namespace tusk::tablets
