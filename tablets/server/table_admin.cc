#include "tablets/server/table_admin.h"

#include <algorithm>
#include <thread>

#include "common/base/try.h"
#include "tablets/model/change_stream.h"
#include "tablets/model/limits.h"

namespace tusk::tablets {
namespace {

Result<std::vector<KeyRange>> InitialTablets(std::vector<std::string> splits) {
  if (splits.size() > kMaxInitialSplits)
    return InvalidArgument("a new table has at most 1000 initial splits; it splits by itself later");
  std::ranges::sort(splits);
  splits.erase(std::unique(splits.begin(), splits.end()), splits.end());
  std::vector<KeyRange> tablets(1);
  for (const std::string& row : splits) {
    if (row.empty() || row.size() > kMaxRowKeyBytes) return InvalidArgument("an initial split is a row key, of 1 to 4096 bytes");
    tablets.back().end = row;
    tablets.push_back({row, ""});
  }
  return tablets;
}

// The last one was dropped last.
Result<std::vector<std::shared_ptr<const Table>>> DroppedTables(const CatalogView& view, const Caller& caller,
                                                                const std::string& name) {
  std::vector<std::shared_ptr<const Table>> tables;
  for (const auto& [id, table] : view.tables()) {
    const wire::TableRecord& record = table->record();
    if (record.name() == name && record.dropped_us() != 0 && !record.is_deleted() &&
        HasPermission(caller, record, Permission::kAdmin))
      tables.push_back(table);
  }
  if (tables.empty())
    return NotFound("there is no dropped table " + name + " that you may administer; undo.keep says how long they stay");
  std::ranges::sort(tables, {}, [](const auto& table) { return table->record().dropped_us(); });
  return tables;
}

Status DeleteForGood(Catalog& catalog, const Table& dropped) {
  const auto deleted = catalog.ChangeTable(dropped.id(), [&dropped](wire::TableRecord record) -> Result<wire::TableRecord> {
    // It may have been undeleted since.
    record.set_is_deleted(record.dropped_us() == dropped.record().dropped_us());
    return record;
  });
  return deleted.status().code() == Code::kNotFound ? OkStatus() : deleted.status();
}

}  // namespace

Result<wire::TableRecord> TableAdmin::Create(const std::string& name, const admin::Table& definition,
                                             std::vector<std::string> splits, const std::string& owner) {
  TUSK_ASSIGN(wire::TableRecord record, NewTableRecord(name, definition));
  if (definition.has_change_stream_config()) {
    TUSK_TRY(SetChangeStream(definition.change_stream_config(), SecureRandom64(), WallMicros(context_.resources.clock), &record));
  }
  record.set_owner(owner);
  return Create(std::move(record), std::move(splits));
}

Result<wire::TableRecord> TableAdmin::Create(wire::TableRecord record, std::vector<std::string> splits) {
  const std::string& name = record.name();
  TUSK_ASSIGN(const std::vector<KeyRange> tablets, InitialTablets(std::move(splits)));
  TUSK_TRY(context_.revision().CheckCurrent());
  const std::string id = NewId();
  Status created;
  do {
    TUSK_ASSIGN(const int32_t version, context_.catalog.TablesVersion());
    TUSK_ASSIGN(const auto view, context_.follower.Refresh());
    if (view->TableByName(name) != nullptr) return AlreadyExists("table " + name + " already exists; choose another name");
    TUSK_TRY(context_.dfs().Mkdirs(context_.directories.Table(id)));
    created = context_.catalog.CreateTable(version, id, record, tablets);
  } while (created.code() == Code::kAborted);
  TUSK_TRY(created);
  TUSK_TRY(TellAllServers());
  return record;
}

Result<wire::TableRecord> TableAdmin::Modify(const Table& table,
                                             const Repeated<admin::ModifyColumnFamiliesRequest::Modification>& changes) {
  return Change(table, [&](wire::TableRecord old) { return ModifyFamilies(std::move(old), changes); });
}

Result<wire::TableRecord> TableAdmin::SetPolicy(const Caller& caller, const Table& table, const iam::Policy& policy) {
  return Change(table, [&](wire::TableRecord old) { return ApplyPolicy(caller, table.id(), std::move(old), policy); });
}

Result<wire::TableRecord> TableAdmin::Change(const Table& table,
                                             const std::function<Result<wire::TableRecord>(wire::TableRecord)>& change) {
  TUSK_TRY(context_.revision().CheckCurrent());
  TUSK_ASSIGN(wire::TableRecord record, context_.catalog.ChangeTable(table.id(), change));
  TUSK_TRY(TellAllServers());
  return record;
}

Status TableAdmin::Replace(const Table& table, const std::function<Result<wire::TableRecord>(wire::TableRecord)>& change) {
  TUSK_TRY(change(table.record()));
  TUSK_TRY(context_.revision().CheckCurrent());
  const std::string id = NewId();
  TUSK_TRY(context_.dfs().Mkdirs(context_.directories.Table(id)));
  TUSK_TRY(context_.catalog.ReplaceTable(table.id(), id, change));
  return TellAllServers();
}

Status TableAdmin::SetDisabled(const Table& table, bool is_disabled) {
  const auto set = [&](wire::TableRecord record) -> Result<wire::TableRecord> {
    // HBase's clients disable a table in order to delete it, and would leave it disabled.
    if (Status deletable = CheckDeletable(record); is_disabled && !deletable.ok()) return deletable;
    record.set_is_disabled(is_disabled);
    return record;
  };
  return Change(table, set).status();
}

Result<wire::TableRecord> TableAdmin::Update(const Table& table, const admin::Table& update,
                                             const google::protobuf::FieldMask& mask) {
  return Change(table, [&](wire::TableRecord old) {
    return UpdateTableRecord(std::move(old), update, mask, SecureRandom64(), WallMicros(context_.resources.clock));
  });
}

Status TableAdmin::Delete(const Table& table) {
  TUSK_TRY(context_.revision().CheckCurrent());
  TUSK_TRY(context_.catalog.ChangeTable(table.id(), [this](wire::TableRecord record) -> Result<wire::TableRecord> {
    if (Status deletable = CheckDeletable(record); !deletable.ok()) return deletable;
    record.set_is_deleted(keep_dropped_.count() == 0);
    record.set_dropped_us(std::max(WallMicros(context_.resources.clock), context_.resources.expiry_clock.LatestMillis() * 1000));
    return record;
  }));
  return TellAllServers();
}

Result<wire::TableRecord> TableAdmin::Undelete(const Caller& caller, const std::string& name) {
  TUSK_TRY(context_.revision().CheckCurrent());
  for (;;) {
    TUSK_ASSIGN(const int32_t version, context_.catalog.TablesVersion());
    TUSK_ASSIGN(const auto view, context_.follower.Refresh());
    if (view->TableByName(name) != nullptr)
      return AlreadyExists("cannot bring back " + name + ", because another table has that name");
    TUSK_ASSIGN(const auto dropped, DroppedTables(*view, caller, name));
    Result<wire::TableRecord> record = context_.catalog.UndeleteTable(version, dropped.back()->id());
    if (record.ok()) TUSK_TRY(TellAllServers());
    if (record.status().code() != Code::kAborted) return record;
  }
}

Status TableAdmin::Purge(const Caller& caller, const std::string& name) {
  TUSK_TRY(context_.revision().CheckCurrent());
  TUSK_ASSIGN(const auto view, context_.follower.Refresh());
  TUSK_ASSIGN(const auto dropped, DroppedTables(*view, caller, name));
  return DeleteForGood(context_.catalog, *dropped.back());
}

Status TableAdmin::PurgeExpired() {
  TUSK_TRY(context_.revision().CheckCurrent());
  const int64_t kept_since_us = context_.resources.expiry_clock.WallMillis() * 1000 - keep_dropped_.count();
  const std::shared_ptr<const CatalogView> view = context_.follower.view();
  for (const auto& [id, table] : view->tables()) {
    const int64_t dropped_us = table->record().dropped_us();
    if (dropped_us != 0 && dropped_us < kept_since_us) TUSK_TRY(DeleteForGood(context_.catalog, *table));
  }
  return OkStatus();
}

Result<std::vector<TabletLocation>> TableAdmin::Locate(const Table& table) {
  // A view can show a split in part.
  constexpr int kMaxAttempts = 100;
  for (int attempt = 0; attempt < kMaxAttempts; ++attempt) {
    TUSK_ASSIGN(const auto view, context_.follower.Refresh());
    if (view->TableById(table.id()) == nullptr) return NotFound("table " + table.name() + " has just been deleted");
    if (!view->IsComplete(table.id())) continue;
    std::vector<TabletLocation> tablets;
    for (const auto& [start, tablet] : view->TabletsOf(table.id())) {
      const auto owner = view->servers().find(tablet->record.owner());
      tablets.push_back({tablet->id, tablet->range, owner == view->servers().end() ? "" : owner->second.address()});
    }
    return tablets;
  }
  return Unavailable("cannot list the tablets of table " + table.name() + " while they are being split; try again");
}

Result<std::vector<std::shared_ptr<const Table>>> TableAdmin::List() {
  TUSK_ASSIGN(const auto view, context_.follower.Refresh());
  std::vector<std::shared_ptr<const Table>> tables;
  for (const auto& [id, table] : view->tables()) {
    if (!table->record().is_deleted() && table->record().dropped_us() == 0) tables.push_back(table);
  }
  std::ranges::sort(tables, {}, &Table::name);
  return tables;
}

Result<bool> TableAdmin::HasNamespace(const std::string& name) {
  TUSK_ASSIGN(const bool is_stored, context_.catalog.HasNamespace(name));
  if (is_stored) return true;
  TUSK_ASSIGN(const auto tables, List());
  return std::ranges::any_of(tables, [&](const auto& table) { return table->name().starts_with(name + ":"); });
}

Status TableAdmin::TellAllServers() {
  constexpr std::chrono::seconds kPatience{30};
  const TimePoint deadline = context_.Now() + kPatience;
  TUSK_ASSIGN(const auto view, context_.follower.Refresh());
  bool has_one_died = false;
  for (const auto& [id, server] : view->servers()) {
    while (id != context_.id()) {
      const Status told = peers_.Refresh(id);
      if (told.ok()) break;
      const std::shared_ptr<const CatalogView> now = context_.follower.view();
      if (!now->servers().contains(id)) {
        has_one_died = true;
        break;
      }
      if (context_.Now() >= deadline) {
        return FailedPrecondition("the change is made, but the server at " + server.address() +
                                  " has not confirmed it: " + told.message());
      }
      context_.follower.AwaitChange(now, std::chrono::milliseconds(50));
    }
  }
  // It may answer with the old schema until its lease ends.
  if (has_one_died) std::this_thread::sleep_for(kTakeoverDelay);
  if (after_change_) TUSK_TRY(after_change_());
  return context_.revision().Record().status().WithContext("the change is made");
}

}  // namespace tusk::tablets
