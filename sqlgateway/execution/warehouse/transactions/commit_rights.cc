#include "sqlgateway/execution/warehouse/transactions/commit_rights.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"

namespace tusk::sql::warehouse {
namespace {

Status CannotShareStep(const std::string& what) {
  return Refuse(sqlstate::kNotSupported, "a transaction that changes another user's table or view cannot also " + what,
                "Do that in a transaction of its own.");
}

class StepConfiner {
 public:
  StepConfiner(dfs::FileSystem& files, const std::string& user) : files_(files), user_(user) {}

  // `done` are the renames that the step makes before this one.
  Status CheckRename(const dfs::RenameStep& rename, std::span<const dfs::RenameStep> done) {
    constexpr uint8_t kWriteAndEnter = 3;
    if (rename.inherits) return CannotShareStep("move files");
    TUSK_ASSIGN(const dfs::FileStatus source, Pin(rename.from, done));
    TUSK_ASSIGN(const dfs::FileStatus from, PinDirectory(std::string(dfs::PathParent(rename.from)), done));
    TUSK_ASSIGN(const dfs::FileStatus to, PinDirectory(std::string(dfs::PathParent(rename.to)), done));
    if (source.owner != user_ && from.owner != user_) return CannotShareStep("move " + rename.from);
    TUSK_TRY(files_.CheckAccess(from.path, kWriteAndEnter));
    return files_.CheckAccess(to.path, kWriteAndEnter);
  }

  Status CheckAttribute(const dfs::AttributeChange& change) {
    using Kind = dfs::AttributeChange::Kind;
    constexpr uint16_t kStickyAndShared = 01002, kShared = 02;
    const bool is_plain = (change.kind == Kind::kWriteXattr || change.kind == Kind::kStampXattr) &&
                          change.scope == dfs::AttributeChange::Scope::kItself && change.xattr.name.starts_with("user.");
    if (!is_plain) return CannotShareStep("change privileges or owners");
    TUSK_ASSIGN(const dfs::FileStatus file, Pin(change.path, {}));
    const bool is_for_all = !file.has_acl && (file.mode & kStickyAndShared) == kShared;
    return file.symlink.empty() && (file.owner == user_ || is_for_all) ? OkStatus() : CannotShareStep("change " + change.path);
  }

  std::vector<dfs::PathCondition> Conditions() const {
    std::vector<dfs::PathCondition> conditions;
    for (const auto& [path, status] : pinned_) conditions.push_back({.path = path, .inode = status.inode});
    return conditions;
  }

 private:
  // Every directory on the way is pinned too, so no symlink can lead a later rename elsewhere.
  Result<dfs::FileStatus> Pin(std::string path, std::span<const dfs::RenameStep> done) {
    if (path != "/") TUSK_TRY(PinDirectory(std::string(dfs::PathParent(path)), done).status());
    for (size_t i = done.size(); i-- > 0;) path = dfs::PathAfterRenames({{done[i].to, done[i].from}}, std::move(path));
    if (const auto known = pinned_.find(path); known != pinned_.end()) return known->second;
    TUSK_ASSIGN(dfs::FileStatus status, files_.StatLink(path));
    status.path = path;
    return pinned_[path] = std::move(status);
  }

  Result<dfs::FileStatus> PinDirectory(const std::string& path, std::span<const dfs::RenameStep> done) {
    TUSK_ASSIGN(dfs::FileStatus status, Pin(path, done));
    if (!status.is_directory || !status.symlink.empty()) return CannotShareStep("use the symlink " + path);
    return status;
  }

  dfs::FileSystem& files_;
  const std::string& user_;
  std::map<std::string, dfs::FileStatus> pinned_;  // by the path before the step
};

// The conditions may name tables that the owner cannot read, so the gateway's user is preferred.
Result<std::shared_ptr<dfs::FileSystem>> PublisherOf(Context& context, const std::vector<tables::Change>& changes,
                                                     bool has_only_entries) {
  TUSK_ASSIGN(auto gateways, context.names.FilesOfGateway());
  TUSK_ASSIGN(const bool is_superuser, catalog::IsSuperuser(*gateways));
  if (is_superuser) return gateways;
  const auto owner_of = [&lenders = context.transaction.lenders()](const tables::Change& change) {
    return lenders.contains(change.folder) ? lenders.at(change.folder).owner : std::string();
  };
  const auto has_same_owner = [&](const tables::Change& change) { return owner_of(change) == owner_of(changes.front()); };
  if (has_only_entries && !changes.empty() && std::ranges::all_of(changes, has_same_owner)) return changes.front().files;
  return CannotShareStep("change anything else, unless the gateway runs as a superuser of the DFS");
}

}  // namespace

Status ConfineToUser(dfs::FileSystem& files, const std::string& user, dfs::AtomicChange* step) {
  if (!step->directories.empty() || !step->joined.empty() || !step->removals.empty()) return CannotShareStep("change files");
  StepConfiner confiner(files, user);
  for (const dfs::AttributeChange& change : step->attributes) TUSK_TRY(confiner.CheckAttribute(change));
  for (size_t i = 0; i < step->renames.size(); ++i)
    TUSK_TRY(confiner.CheckRename(step->renames[i], std::span<const dfs::RenameStep>(step->renames).first(i)));
  for (dfs::PathCondition& condition : confiner.Conditions()) step->conditions.push_back(std::move(condition));
  return OkStatus();
}

Result<tables::Committed> CommitWithRights(Context& context, std::vector<tables::Change>& changes, const tables::PlanStep& plan,
                                           bool has_only_entries, const std::set<std::string>& of_gateway) {
  catalog::Catalog& catalog = context.catalog;
  if (context.transaction.lenders().empty() && of_gateway.empty())
    return tables::CommitWith(catalog.files(), changes, context.id, context.user, catalog.format(), plan);
  bool has_borrowed_change = false;
  for (tables::Change& change : changes) {
    change.files = catalog.FilesOfTable(change.folder);
    has_borrowed_change |= context.transaction.lenders().contains(change.folder);
  }
  if (!has_borrowed_change && of_gateway.empty()) {
    // A statement that has changed no row has left only conditions. As with the tables of a view, those of unreadable ones are left out.
    const tables::PlanStep own = [&]() -> Result<dfs::AtomicChange> {
      TUSK_ASSIGN(dfs::AtomicChange step, plan());
      for (const auto& lender : context.transaction.lenders()) {
        constexpr uint8_t kEnter = 1;
        if (catalog.files().CheckAccess(lender.first, kEnter).code() != Code::kPermissionDenied) continue;
        std::erase_if(step.conditions, [&](const dfs::PathCondition& one) { return one.path.starts_with(lender.first + "/"); });
      }
      return step;
    };
    return tables::CommitWith(catalog.files(), changes, context.id, context.user, catalog.format(), own);
  }
  TUSK_ASSIGN(const std::shared_ptr<dfs::FileSystem> publisher, PublisherOf(context, changes, has_only_entries));
  const tables::PlanStep confined = [&]() -> Result<dfs::AtomicChange> {
    TUSK_ASSIGN(dfs::AtomicChange step, plan());
    const std::vector<dfs::RenameStep> renames = step.renames;
    std::erase_if(step.renames,
                  [&](const dfs::RenameStep& one) { return of_gateway.contains(one.from) || of_gateway.contains(one.to); });
    TUSK_TRY(ConfineToUser(catalog.files(), context.user, &step));
    step.renames = renames;
    // The publisher's files are not anchored at these tables.
    for (const tables::Change& change : changes) {
      if (const auto lender = context.transaction.lenders().find(change.folder); lender != context.transaction.lenders().end())
        step.conditions.push_back({.path = change.folder, .inode = lender->second.directory});
    }
    return step;
  };
  return tables::CommitWith(*publisher, changes, context.id, context.user, catalog.format(), confined);
}

}  // namespace tusk::sql::warehouse
