#include "sqlgateway/execution/warehouse/transactions/name_moves.h"

#include <map>
#include <set>
#include <tuple>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/names/renamed_references.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/execution/warehouse/privileges/privilege_changes.h"
#include "sqlgateway/execution/warehouse/privileges/views_of_others.h"
#include "sqlgateway/execution/warehouse/transactions/former_tables.h"
#include "sqlgateway/storage/catalog/file_names.h"
#include "sqlgateway/storage/catalog/passwords.h"

namespace tusk::sql::warehouse {
namespace {

// The name at the end lets a user find a dropped table in the trash.
std::string PathOfDropped(const std::string& hidden, const std::string& name) {
  const std::string file_name = catalog::FileNameOf(name);
  return dfs::PathName(hidden).size() + 1 + file_name.size() > dfs::kMaxNameBytes ? hidden : hidden + "-" + file_name;
}

Result<dfs::PathCondition> AsItIs(dfs::FileSystem& files, const std::string& path) {
  const Result<dfs::FileStatus> file = files.StatLink(path);
  if (file.status().code() == Code::kNotFound) return dfs::PathCondition::Absent(path);
  TUSK_TRY(file.status());
  return dfs::PathCondition{.path = path, .inode = file->inode};
}

// The passwords belong to the owner of the definition, who is that of its predecessor if it has one.
Status StagePasswords(Context& context, const std::string& predecessor, catalog::Definition* definition, Moves* moves) {
  dfs::FileSystem& files = context.catalog.files();
  std::string owner = context.user;
  if (!predecessor.empty()) {
    const Result<dfs::FileStatus> replaced = files.Stat(predecessor);
    if (replaced.status().code() != Code::kNotFound) TUSK_TRY(replaced.status());
    if (replaced.ok()) owner = replaced->owner;
  }
  TUSK_ASSIGN(const std::vector<std::string> made,
              catalog::StorePasswords(files, context.catalog.warehouse(), owner, definition));
  moves->staged.insert(moves->staged.end(), made.begin(), made.end());
  return OkStatus();
}

Status StageDefinition(Context& context, const NameChange& change, const std::string& place, const std::string& predecessor,
                       Moves* moves) {
  const std::string path = context.names.PathForNew(change.schema);
  moves->steps.push_back({path, place});
  moves->staged.push_back(path);
  TUSK_ASSIGN(catalog::Definition definition, catalog::ParseDefinition(change.definition));
  const bool has_passwords = catalog::HasPasswords(definition);
  if (has_passwords) TUSK_TRY(StagePasswords(context, change.replace ? predecessor : "", &definition, moves));
  // Everybody may use types and functions. Nobody else writes a definition, whatever the schema says of what comes into it.
  const dfs::NewMode mode = catalog::ObjectPrefixOf(change.name).empty() ? kOwnersFile : dfs::NewMode{0644, 0644};
  TUSK_TRY(dfs::WriteWholeFile(context.catalog.files(), path, has_passwords ? catalog::ToJson(definition) : change.definition,
                               {.create_parents = false, .durable = true, .mode = mode}));
  TUSK_TRY(context.catalog.SignDefinition(path, context.user));
  return change.replace ? CopyPrivileges(context.catalog.files(), predecessor, path) : OkStatus();
}

void AddSuccessions(Context& context, Moves* moves) {
  std::map<std::string, dfs::InodeId> tables;
  for (const auto& [name, binding] : context.transaction.reads().bindings) {
    if (binding.is_directory) tables[context.catalog.FolderOf(name.schema, name.name)] = binding.inode;
  }
  for (const dfs::RenameStep& step : moves->steps) {
    const auto predecessor = tables.find(step.to);
    if (predecessor == tables.end()) continue;
    const std::string successor = moves->PathBefore(step.to);
    const bool is_table = tables.contains(successor) || context.transaction.Find(successor) != nullptr;
    if (is_table && successor != step.to && dfs::PathAfterRenames(moves->steps, successor) == step.to)
      moves->successions.push_back(RecordPredecessor(successor, step.to, predecessor->second));
  }
}

Status ChangedByOthers(const std::string& place) { return ConcurrentUpdate("Another transaction has changed " + place + "."); }

// Returns the stored view that the change replaces or drops, if that takes the gateway's rights.
Result<std::optional<catalog::Relation>> ViewOfOther(Context& context, const NameChange& change) {
  const bool removes = change.kind == NameChange::Kind::kDrop || (change.kind == NameChange::Kind::kDefine && change.replace);
  if (!removes || !IsFoundDependent(context.transaction, change.replaced_oid)) return std::optional<catalog::Relation>();
  Result<std::optional<catalog::Relation>> stored = [&] {
    const SearchRights rights(context.names);
    return context.catalog.Find(change.schema, change.name);
  }();
  if (!stored.ok() || !*stored) return std::optional<catalog::Relation>();  // The user's own attempt tells what is wrong.
  TUSK_ASSIGN(const bool needs_gateway, NeedsGateway(context.names, **stored));
  return needs_gateway ? std::move(*stored) : std::nullopt;
}

// The hidden paths are in the warehouse itself, where the user cannot put anything else in their place.
Status MoveViewOfOther(Context& context, const NameChange& change, const catalog::Relation& view, Moves* moves) {
  const std::string place = context.catalog.FolderOf(change.schema, change.name), predecessor = moves->PathBefore(place);
  const bool drops = change.kind == NameChange::Kind::kDrop;
  const bool is_same = change.replaced_oid == view.oid || (drops && moves->of_gateway.contains(predecessor));
  if (!is_same) return ChangedByOthers(place);
  moves->gateway = context.names.FilesToSearchWith();
  dfs::FileSystem& files = *moves->gateway;
  TUSK_ASSIGN(moves->conditions.emplace_back(), AsItIs(files, context.catalog.FolderOf(change.schema)));
  moves->conditions.push_back({.path = place, .inode = view.inode});
  const std::string removed = PathOfDropped(NewHiddenPath(context.catalog.warehouse()), change.name);
  moves->steps.push_back({place, removed});
  moves->of_gateway.insert(removed);
  (drops ? moves->dropped : moves->replaced).push_back(removed);
  if (drops) return OkStatus();

  const std::string staged = NewHiddenPath(context.catalog.warehouse());
  moves->steps.push_back({staged, place});
  moves->of_gateway.insert(staged);
  moves->staged.push_back(staged);
  TUSK_TRY(
      dfs::WriteWholeFile(files, staged, change.definition, {.create_parents = false, .durable = true, .mode = kOwnersFile}));
  TUSK_ASSIGN(const dfs::FileStatus before, files.StatLink(predecessor));
  TUSK_TRY(files.SetOwner(staged, "", before.group));
  TUSK_TRY(CopyPrivileges(files, predecessor, staged));
  TUSK_ASSIGN(const dfs::FileStatus written, files.StatLink(staged));
  return written.owner == view.owner ? OkStatus() : ChangedByOthers(place);
}

// New tables come last: their names were free when the transaction had done all the rest.
Status AddMoves(Context& context, Moves* moves) {
  using Kind = NameChange::Kind;
  std::set<std::string> rebased;
  std::map<std::string, catalog::Relation> views_of_others;  // by place, until they are dropped
  for (NameChange& change : std::vector(context.transaction.names())) {
    const std::string place = context.catalog.FolderOf(change.schema, change.name);
    if (rebased.contains(place)) continue;
    const std::string hidden =
        change.name.empty() ? NewHiddenPath(context.catalog.warehouse()) : context.names.PathForNew(change.schema);
    if (change.kind == Kind::kCreateSchema) {
      TUSK_TRY(context.catalog.files().Mkdirs(hidden, false));
      moves->steps.push_back({hidden, place});
      moves->staged.push_back(hidden);
      continue;
    }
    const std::string predecessor = moves->PathBefore(place);
    if (change.replaced_oid != 0 && predecessor == place) {
      TUSK_ASSIGN(const auto view, ViewOfOther(context, change));
      if (view) views_of_others[place] = *view;
    }
    if (const auto view = views_of_others.find(place); view != views_of_others.end()) {
      if (change.kind != Kind::kDrop && change.kind != Kind::kDefine) return ChangedByOthers(place);
      TUSK_TRY(MoveViewOfOther(context, change, view->second, moves));
      if (change.kind == Kind::kDrop) views_of_others.erase(view);
      continue;
    }
    if (change.replaced_oid != 0 && predecessor == place) {
      TUSK_ASSIGN(moves->conditions.emplace_back(), AsItIs(context.catalog.files(), place));
      TUSK_ASSIGN(const auto stored, context.catalog.Find(change.schema, change.name));
      if (stored ? stored->oid != change.replaced_oid : change.replace) {
        TUSK_ASSIGN(const std::optional<std::string> definition, RebaseDefinition(context, change, stored));
        rebased.insert(place);
        if (!definition) continue;
        change.definition = *definition;
      }
    }
    if (change.kind == Kind::kRename) {
      moves->steps.push_back({place, context.catalog.FolderOf(change.new_schema, change.new_name)});
      continue;
    }
    if (change.kind == Kind::kDrop || change.kind == Kind::kDropSchema || change.replace) {
      moves->steps.push_back({place, PathOfDropped(hidden, change.name.empty() ? change.schema : change.name)});
      (change.replace ? moves->replaced : moves->dropped).push_back(moves->steps.back().to);
    }
    if (change.kind == Kind::kDefine) TUSK_TRY(StageDefinition(context, change, place, predecessor, moves));
  }
  for (const TableChange& table : context.transaction.tables()) {
    if (IsHiddenPath(table.folder)) moves->steps.push_back({table.folder, context.catalog.FolderOf(table.schema, table.name)});
  }
  AddSuccessions(context, moves);
  return OkStatus();
}

}  // namespace

std::string Moves::PathBefore(std::string place) const {
  for (size_t i = steps.size(); i-- > 0;) {
    if (steps[i].to == place) place = steps[i].from;
  }
  return place;
}

Result<Moves> PlanMoves(Context& context) {
  constexpr int kMaxPlans = 20;
  dfs::FileSystem& files = context.catalog.files();
  for (int plan = 1;; ++plan) {
    Moves moves;
    const Status planned = AddMoves(context, &moves);
    if (planned.ok()) return moves;
    DiscardStaged(files, &moves);
    // A definition is read in several steps, between which another transaction may replace or drop it.
    TUSK_ASSIGN(const bool are_current, AreCurrent(files, moves));
    if (are_current || plan == kMaxPlans) return planned;
  }
}

void DiscardStaged(dfs::FileSystem& files, Moves* moves) {
  // One that stays is in nobody's way.
  for (const std::string& path : moves->staged) std::ignore = moves->FilesOf(path, files).Delete(path, false, dfs::Trash::kSkip);
  moves->staged.clear();
}

Result<bool> AreCurrent(dfs::FileSystem& files, const Moves& moves) {
  for (const dfs::PathCondition& condition : moves.conditions) {
    TUSK_ASSIGN(const dfs::PathCondition current, AsItIs(moves.gateway ? *moves.gateway : files, condition.path));
    if (current != condition) return false;
  }
  return true;
}

}  // namespace tusk::sql::warehouse
