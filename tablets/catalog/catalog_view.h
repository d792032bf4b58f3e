// What a server knows of the catalog: the tables, their tablets with owners, and the servers that are alive. A view can be out
// of date, and can show a split in part. Whoever acts on it is checked by the tablet's owner or by the catalog.
//
// Thread: a value. Servers share views that no longer change.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "coordination/client/client.h"
#include "tablets/model/key_range.h"
#include "tablets/model/table.h"

namespace tusk::tablets {

// The znodes of the catalog (docs/developing/formats/tablets.md). All servers follow those below kMapPath.
inline const std::string kCatalogPath = "/tablets", kMapPath = "/tablets/map", kTablesPath = "/tablets/map/tables",
                         kTabletsPath = "/tablets/map/tablets", kServersPath = "/tablets/map/servers",
                         kCheckpointsPath = "/tablets/checkpoints", kLogsPath = "/tablets/logs";

struct TabletEntry {
  std::string id;
  int32_t version = 0;
  wire::TabletRecord record;
  KeyRange range;
  // The zxid of the record's last change.
  int64_t zxid = 0;
};

class CatalogView {
 public:
  // The tablets of one table, by their first rows.
  using Tablets = std::map<std::string, std::shared_ptr<const TabletEntry>, std::less<>>;

  // Takes the present state of a znode. Nothing: it does not exist.
  Status Update(std::string_view path, const std::optional<coordination::Znode>& node);

  // By id. Deleted tables are among them until their files are gone.
  const std::map<std::string, std::shared_ptr<const Table>>& tables() const { return tables_; }
  const std::map<std::string, std::shared_ptr<const TabletEntry>>& tablets() const { return tablets_; }
  const std::map<std::string, wire::ServerRecord>& servers() const { return servers_; }

  // These return null if there is none, or if the table is deleted.
  std::shared_ptr<const Table> TableById(const std::string& id) const;
  std::shared_ptr<const Table> TableByName(const std::string& name) const;
  const Tablets& TabletsOf(const std::string& table) const;
  // Returns the tablet that has the start of the range, or with `reversed` its end. Null: the view has a gap there.
  std::shared_ptr<const TabletEntry> Locate(const std::string& table, const KeyRange& rows, bool reversed) const;
  // Whether the table's tablets cover all rows without a gap.
  bool IsComplete(const std::string& table) const;

 private:
  Status UpdateTable(const std::string& id, const std::optional<coordination::Znode>& node);
  Status UpdateTablet(const std::string& id, const std::optional<coordination::Znode>& node);

  std::map<std::string, std::shared_ptr<const Table>> tables_;
  std::map<std::string, std::string> table_ids_;
  std::map<std::string, std::shared_ptr<const TabletEntry>> tablets_;
  std::map<std::string, Tablets> tablets_by_table_;
  std::map<std::string, wire::ServerRecord> servers_;
};

// Decodes the data of a znode.
Status ParseRecord(std::string_view path, const std::string& data, google::protobuf::MessageLite* record);

}  // namespace tusk::tablets
