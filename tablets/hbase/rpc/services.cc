#include "tablets/hbase/rpc/services.h"

#include "tablets/hbase/rpc/schemas.h"

namespace tusk::tablets::hbase {

Status CheckIsEnabled(const Table& table) { return table.CheckEnabled().WithContext("TableNotEnabledException"); }

Result<Region> Services::FindRegion(const Caller& caller, const std::string& name, Permission permission) const {
  const std::shared_ptr<const CatalogView> now = view();
  if (!server.open_tablets().HasLease())
    return Status(Code::kNotLeader, "this tablet server cannot reach the coordination service");
  if (name == kMetaRegion) {
    if (permission != Permission::kRead) return NotSupported("changing hbase:meta");
    return Region{MetaSchema(), nullptr};
  }
  const RegionKey key = RegionKey::Parse(name);
  if (!key.has_start) return NotSupported("a region's encoded name");
  Region region{now->TableByName(std::string(key.table)), nullptr};
  // Clients forget the region only after this error, and then find that the table is gone.
  if (region.table == nullptr) return Status(Code::kNotLeader, "table " + QuoteKey(key.table) + " does not exist");
  TUSK_TRY(CheckPermission(caller, region.table->record(), permission));
  TUSK_TRY(CheckIsEnabled(*region.table));
  region.tablet = hbase::FindRegion(*now, *region.table, key);
  if (region.tablet != nullptr && region.tablet->record.owner() == server.context().id()) return region;
  return Status(Code::kNotLeader, "the region " + QuoteKey(name) + " has been split or moved");
}

Result<std::shared_ptr<const Table>> Services::FindTable(const Caller& caller, const pb::TableName& name,
                                                         Permission permission) const {
  if (NameOfTable(name) == kMetaTable && permission == Permission::kRead) return MetaSchema();
  Result<std::shared_ptr<const Table>> table = server.router().FindTable(NameOfTable(name));
  if (table.status().code() == Code::kNotFound) return table.status().WithContext("TableNotFoundException");
  if (table.ok()) TUSK_TRY(CheckPermission(caller, (*table)->record(), permission));
  return table;
}

pb::Number NumberMessage(int64_t number) {
  pb::Number message;
  message.set_number(number);
  return message;
}

pb::Text Enclosed(const google::protobuf::MessageLite& message) {
  pb::Text outer;
  outer.set_text(message.SerializeAsString());
  return outer;
}

}  // namespace tusk::tablets::hbase
