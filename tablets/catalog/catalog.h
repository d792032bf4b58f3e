// One server's reads and changes of the catalog in the coordination service.
//
// Invariants: each change is one transaction, and happens only while this server's znode exists. A server whose znode is gone
//             counts as dead for good, and can change nothing.
//             Only its owner changes a tablet, unless the owner is dead.
// Errors:     kAborted if somebody else was first, and kNotFound if a record is gone. kUnavailable if no coordinator answers or
//             this server is dead; it is then unknown whether a change happened.
// Thread:     any.
#pragma once

#include <string>
#include <vector>

#include "coordination/client/native_client.h"
#include "tablets/catalog/catalog_view.h"

namespace tusk::tablets {

// Each child holds the descriptor of one of HBase's namespaces.
inline constexpr char kNamespacesPath[] = "/tablets/namespaces";

// Returns 16 random hexadecimal digits: the id of a table, a tablet, or one run of a server.
std::string NewId();

class Catalog {
 public:
  Catalog(coordination::NativeClient& client, std::string server) : client_(client), server_(std::move(server)) {}

  const std::string& server() const { return server_; }

  // Creates the catalog if there is none, and makes this server alive.
  Status Register(const wire::ServerRecord& record);
  Status UpdateServer(const wire::ServerRecord& record);
  // kNotFound: this server counts as dead.
  Status ConfirmAlive(std::chrono::milliseconds patience);
  // This is safe even if the server still runs.
  Status DeclareDead(const std::string& server);

  // Returns a version of the list of tables. CreateTable fails if another table was created since.
  Result<int32_t> TablesVersion();
  Status CreateTable(int32_t tables_version, const std::string& id, const wire::TableRecord& table,
                     const std::vector<KeyRange>& tablets);
  // Reads the table's record, and replaces it with what `change` returns.
  Result<wire::TableRecord> ChangeTable(const std::string& id,
                                        const std::function<Result<wire::TableRecord>(wire::TableRecord)>& change);
  // Deletes a table for good, and creates what `change` makes of its record as a new table with one tablet.
  Status ReplaceTable(const std::string& id, const std::string& new_id,
                      const std::function<Result<wire::TableRecord>(wire::TableRecord)>& change);
  // Gives a dropped table its name again. Like CreateTable, it fails if another table has got a name since `tables_version`.
  Result<wire::TableRecord> UndeleteTable(int32_t tables_version, const std::string& id);
  Status RemoveTable(const std::string& id);
  Result<bool> HasNamespace(const std::string& name);

  Result<wire::TabletRecord> ReadTablet(const std::string& id);
  Result<wire::Checkpoint> ReadCheckpoint(const std::string& tablet);
  // Becomes the owner of a tablet whose owner is dead.
  Status Claim(const TabletEntry& tablet);
  // `record` may be null, and then stays as it is.
  Status Commit(const std::string& tablet, const wire::TabletRecord* record, const wire::Checkpoint& checkpoint);
  // Ends the tablet before `row`, and creates one for the other rows. Both get the checkpoint.
  Status Split(const std::string& tablet, wire::TabletRecord record, const std::string& row, const wire::Checkpoint& checkpoint);
  Status RemoveTablet(const std::string& id);

  // Returns the zxid of the last change of a checkpoint or of an existing table, or 0. See server/catalog_revision.h.
  Result<int64_t> Revision();
  // See protocol/backup_marker.h.
  Result<bool> IsBeingBackedUp();

  // A log is named after its server.
  Result<std::vector<std::string>> ListLogs();
  Result<wire::LogRecord> ReadLog(const std::string& server);
  Status SetFirstSequence(uint64_t sequence);
  Status RemoveLog(const std::string& server);

 private:
  coordination::NativeClient& client_;
  const std::string server_;
};

}  // namespace tusk::tablets
