#include "tablets/catalog/catalog.h"

#include <cinttypes>
#include <cstdio>

#include "common/base/random.h"
#include "common/base/try.h"
#include "tablets/catalog/transaction.h"
#include "tablets/protocol/backup_marker.h"

namespace tusk::tablets {
namespace {

// The data of the catalog's root. A later format gets another text.
constexpr std::string_view kCatalogFormat = "tusk tablets 1";

void AddEmptyTablet(const std::string& table, const KeyRange& range, Transaction* transaction) {
  wire::TabletRecord record;
  record.set_table(table);
  range.CopyTo(record.mutable_range());
  const std::string tablet = NewId();
  transaction->Create(Below(kTabletsPath, tablet), record).Create(Below(kCheckpointsPath, tablet), wire::Checkpoint());
}

Transaction& RaiseRevision(Transaction& transaction) { return transaction.RaiseVersion(kCheckpointsPath, -1); }

}  // namespace

std::string NewId() {
  char digits[17];
  std::snprintf(digits, sizeof digits, "%016" PRIx64, SecureRandom64());
  return digits;
}

Status Catalog::Register(const wire::ServerRecord& record) {
  std::vector<coordination::Operation> create = {coordination::ToCreate(kCatalogPath, kCatalogFormat)};
  for (const std::string* path : {&kMapPath, &kTablesPath, &kTabletsPath, &kServersPath, &kCheckpointsPath, &kLogsPath}) {
    create.push_back(coordination::ToCreate(*path, ""));
  }
  if (const Status created = client_.Change(create).status(); created.code() != Code::kAlreadyExists) TUSK_TRY(created);
  TUSK_ASSIGN(const coordination::Znode root, client_.Get(kCatalogPath));
  if (root.data != kCatalogFormat) {
    return FailedPrecondition("the znode " + kCatalogPath + " holds " + QuoteKey(root.data) + " instead of " +
                              QuoteKey(kCatalogFormat) + "; it belongs to another program, or to a newer version of Tusk");
  }
  wire::LogRecord log;
  log.set_first_sequence(1);
  const std::string server_path = Below(kServersPath, server_), log_path = Below(kLogsPath, server_);
  const std::string server_data = record.SerializeAsString(), log_data = log.SerializeAsString();
  const coordination::Operation both[] = {coordination::ToCreate(server_path, server_data, coordination::CreateMode::kEphemeral),
                                          coordination::ToCreate(log_path, log_data)};
  return client_.Change(both).status();
}

Status Catalog::UpdateServer(const wire::ServerRecord& record) {
  return Transaction(server_).Set(Below(kServersPath, server_), record).Run(client_);
}

Status Catalog::ConfirmAlive(std::chrono::milliseconds patience) {
  return client_.Get(Below(kServersPath, server_), patience).status();
}

Status Catalog::DeclareDead(const std::string& server) {
  const Status deleted = Transaction(server_).Delete(Below(kServersPath, server)).Run(client_);
  return deleted.code() == Code::kNotFound ? OkStatus() : deleted;
}

Result<int32_t> Catalog::TablesVersion() {
  const Result<coordination::Znode> node = client_.Get(kTablesPath);
  TUSK_TRY(UnavailableIfDead(client_, Below(kServersPath, server_), node.status()));
  return node->stat.version;
}

Status Catalog::CreateTable(int32_t tables_version, const std::string& id, const wire::TableRecord& table,
                            const std::vector<KeyRange>& tablets) {
  Transaction transaction(server_);
  transaction.RaiseVersion(kTablesPath, tables_version).Create(Below(kTablesPath, id), table);
  for (const KeyRange& range : tablets) AddEmptyTablet(id, range, &transaction);
  return transaction.Run(client_);
}

Result<wire::TableRecord> Catalog::ChangeTable(const std::string& id,
                                               const std::function<Result<wire::TableRecord>(wire::TableRecord)>& change) {
  for (;;) {
    int32_t version = 0;
    TUSK_ASSIGN(wire::TableRecord record, ReadRecord<wire::TableRecord>(client_, server_, Below(kTablesPath, id), &version));
    if (record.is_deleted()) return NotFound("table " + record.name() + " has just been deleted");
    TUSK_ASSIGN(record, change(std::move(record)));
    const Status changed = RaiseRevision(Transaction(server_).Set(Below(kTablesPath, id), record, version)).Run(client_);
    if (changed.ok()) return record;
    if (changed.code() != Code::kAborted) return changed;
  }
}

Status Catalog::ReplaceTable(const std::string& id, const std::string& new_id,
                             const std::function<Result<wire::TableRecord>(wire::TableRecord)>& change) {
  for (;;) {
    TUSK_ASSIGN(const int32_t tables_version, TablesVersion());
    int32_t version = 0;
    TUSK_ASSIGN(wire::TableRecord old, ReadRecord<wire::TableRecord>(client_, server_, Below(kTablesPath, id), &version));
    if (old.is_deleted() || old.dropped_us() != 0) return NotFound("table " + old.name() + " has just been deleted");
    TUSK_ASSIGN(const wire::TableRecord record, change(old));
    old.set_is_deleted(true);
    Transaction transaction(server_);
    transaction.RaiseVersion(kTablesPath, tables_version)
        .Set(Below(kTablesPath, id), old, version)
        .Create(Below(kTablesPath, new_id), record);
    AddEmptyTablet(new_id, {}, &transaction);
    if (Status replaced = transaction.Run(client_); replaced.code() != Code::kAborted) return replaced;
  }
}

Result<wire::TableRecord> Catalog::UndeleteTable(int32_t tables_version, const std::string& id) {
  int32_t version = 0;
  TUSK_ASSIGN(wire::TableRecord record, ReadRecord<wire::TableRecord>(client_, server_, Below(kTablesPath, id), &version));
  if (record.is_deleted()) return NotFound("table " + record.name() + " has just been deleted for good");
  record.clear_dropped_us();
  // HBase's clients disable a table in order to delete it.
  record.clear_is_disabled();
  Transaction transaction(server_);
  transaction.RaiseVersion(kTablesPath, tables_version).Set(Below(kTablesPath, id), record, version);
  TUSK_TRY(RaiseRevision(transaction).Run(client_));
  return record;
}

Status Catalog::RemoveTable(const std::string& id) { return Transaction(server_).Delete(Below(kTablesPath, id)).Run(client_); }

Result<bool> Catalog::HasNamespace(const std::string& name) {
  const Status found =
      UnavailableIfDead(client_, Below(kServersPath, server_), client_.Get(Below(kNamespacesPath, name)).status());
  if (found.code() != Code::kNotFound) TUSK_TRY(found);
  return found.ok();
}

Result<wire::TabletRecord> Catalog::ReadTablet(const std::string& id) {
  return ReadRecord<wire::TabletRecord>(client_, server_, Below(kTabletsPath, id));
}

Result<wire::Checkpoint> Catalog::ReadCheckpoint(const std::string& tablet) {
  return ReadRecord<wire::Checkpoint>(client_, server_, Below(kCheckpointsPath, tablet));
}

Status Catalog::Claim(const TabletEntry& tablet) {
  // A view can have a tablet's new owner before it has that server's znode, so only the catalog can tell that the owner is dead.
  if (const std::string& owner = tablet.record.owner(); !owner.empty()) {
    const Status alive = client_.Get(Below(kServersPath, owner)).status();
    if (alive.ok()) return Aborted("tablet " + tablet.id + " belongs to server " + owner + ", which is alive");
    if (alive.code() != Code::kNotFound) return alive;
  }
  wire::TabletRecord record = tablet.record;
  record.set_owner(server_);
  return Transaction(server_).Set(Below(kTabletsPath, tablet.id), record, tablet.version).Run(client_);
}

Status Catalog::Commit(const std::string& tablet, const wire::TabletRecord* record, const wire::Checkpoint& checkpoint) {
  Transaction transaction(server_);
  if (record != nullptr) transaction.Set(Below(kTabletsPath, tablet), *record);
  return RaiseRevision(transaction.Set(Below(kCheckpointsPath, tablet), checkpoint)).Run(client_);
}

Status Catalog::Split(const std::string& tablet, wire::TabletRecord record, const std::string& row,
                      const wire::Checkpoint& checkpoint) {
  wire::TabletRecord rest = record;
  rest.mutable_range()->set_start(row);
  rest.clear_log_server();
  record.mutable_range()->set_end(row);
  const std::string rest_id = NewId();
  return Transaction(server_)
      .Set(Below(kTabletsPath, tablet), record)
      .Set(Below(kCheckpointsPath, tablet), checkpoint)
      .Create(Below(kTabletsPath, rest_id), rest)
      .Create(Below(kCheckpointsPath, rest_id), checkpoint)
      .Run(client_);
}

Status Catalog::RemoveTablet(const std::string& id) {
  return Transaction(server_).Delete(Below(kTabletsPath, id)).Delete(Below(kCheckpointsPath, id)).Run(client_);
}

Result<int64_t> Catalog::Revision() {
  const Result<coordination::Znode> node = client_.Get(kCheckpointsPath);
  TUSK_TRY(UnavailableIfDead(client_, Below(kServersPath, server_), node.status()));
  // A catalog that was created in place of a lost one may have any zxid.
  return node->stat.version == 0 ? int64_t{0} : node->stat.mzxid;
}

Result<bool> Catalog::IsBeingBackedUp() {
  const Status found = client_.Get(kBackupMarker).status();
  if (found.code() != Code::kNotFound) TUSK_TRY(found);
  return found.ok();
}

Result<std::vector<std::string>> Catalog::ListLogs() {
  TUSK_ASSIGN(const coordination::Listing listing, client_.Children(kLogsPath));
  std::vector<std::string> servers;
  for (const coordination::Listing::Child& child : listing.children) servers.push_back(child.name);
  return servers;
}

Result<wire::LogRecord> Catalog::ReadLog(const std::string& server) {
  return ReadRecord<wire::LogRecord>(client_, server_, Below(kLogsPath, server));
}

Status Catalog::SetFirstSequence(uint64_t sequence) {
  wire::LogRecord log;
  log.set_first_sequence(sequence);
  return Transaction(server_).Set(Below(kLogsPath, server_), log).Run(client_);
}

Status Catalog::RemoveLog(const std::string& server) {
  return Transaction(server_).Delete(Below(kLogsPath, server)).Run(client_);
}

}  // namespace tusk::tablets
