#include "sqlgateway/storage/catalog/catalog.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "common/base/clock.h"
#include "common/base/nearest.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/client/expiry_time.h"
#include "dfs/protocol/directory_owner.h"
#include "dfs/protocol/path.h"
#include "mapreduce/distcp/parallel.h"
#include "sqlgateway/storage/catalog/catalog_versions.h"
#include "sqlgateway/storage/catalog/file_names.h"
#include "sqlgateway/storage/catalog/passwords.h"

namespace tusk::sql::catalog {
namespace {

constexpr uint16_t kEverybodyButSticky = 01777;
constexpr uint8_t kRead = 4;
const std::string kTemporaryFolder = ".temporary-", kNoTemporary = ".temporary", kSequenceFolder = ".sequence-";
constexpr int64_t kDayMillis = 24 * 3600 * 1000;
constexpr std::string_view kComment = "user.comment";  // attribute of a schema's folder
constexpr uint64_t kMaxDefinitionBytes = 16 << 20;
constexpr size_t kMaxKept = 10'000, kMaxKeptDefinitions = 100'000;
constexpr size_t kDefinitionsPerThread = 32;

// PostgreSQL keeps those below 16,384 for itself.
uint32_t OidOf(const dfs::FileStatus& status) { return 16'384 + static_cast<uint32_t>(status.inode.value() % 4'000'000'000u); }
std::string NameOf(const dfs::FileStatus& status) { return status.path.substr(status.path.rfind('/') + 1); }

// Whoever has got the status could reach the file.
bool IsSurelyReadable(const dfs::FileStatus& status, const dfs::FileSystem& files) {
  if (!status.has_acl && (status.mode & 0444) == 0444) return true;
  return (status.mode & 0400) != 0 && status.owner == dfs::PathName(files.HomeDirectory());
}

bool FitsAFile(const std::string& name) {
  return !name.empty() && FileNameOf(name).size() <= dfs::kMaxNameBytes && name.find('\0') == name.npos;
}

using DefinitionPtr = std::shared_ptr<const Definition>;

Result<DefinitionPtr> ReadDefinitionFile(dfs::FileSystem& files, const std::string& path) {
  TUSK_ASSIGN(const std::string text, dfs::ReadWholeFile(files, path, kMaxDefinitionBytes));
  auto definition = ParseDefinition(text);
  if (!definition.ok()) return definition.status().WithContext(path);
  return std::make_shared<const Definition>(std::move(*definition));
}

// Reads many definitions concurrently, because each takes two round trips. The caller reads those that are null, and so
// gets their errors.
std::vector<DefinitionPtr> PrefetchDefinitions(dfs::FileSystem& files, const std::vector<const dfs::FileStatus*>& entries) {
  std::vector<DefinitionPtr> definitions(entries.size());
  const size_t threads = std::min(entries.size() / kDefinitionsPerThread, mr::distcp::kRequestThreads);
  if (threads < 2) return definitions;
  std::ignore = mr::distcp::ParallelFor(entries.size(), threads, [&](size_t index) {
    auto read = ReadDefinitionFile(files, entries[index]->path);
    if (read.ok()) definitions[index] = *read;
    return read.status().code() == Code::kPermissionDenied ? OkStatus() : read.status();
  });
  return definitions;
}

}  // namespace

Result<std::vector<dfs::FileStatus>> ListWithPrefix(dfs::FileSystem& files, const std::string& folder, std::string_view prefix) {
  constexpr uint32_t kPageEntries = 32;
  std::vector<dfs::FileStatus> entries;
  while (true) {
    TUSK_ASSIGN(dfs::ListPage page,
                files.ListFrom(folder, entries.empty() ? std::string(prefix) : NameOf(entries.back()), kPageEntries));
    for (dfs::FileStatus& entry : page.entries) {
      if (!NameOf(entry).starts_with(prefix)) return entries;
      entries.push_back(std::move(entry));
    }
    if (!page.more || page.entries.empty()) return entries;
  }
}

Status CheckName(const std::string& name) {
  if (ObjectPrefixOf(name).empty() && FitsAFile(name)) return OkStatus();
  return InvalidArgument(
      "\"" + name.substr(0, 100) +
      "\" cannot be a name here: a name has 1 to 255 bytes, and does not begin with .type-, .function- or .dependent-");
}

bool IsFileOf(std::string_view prefix, const std::string& file_name) {
  return ObjectPrefixOf(file_name) == prefix && FitsAFile(file_name);
}

std::string Catalog::FolderOf(const std::string& schema, const std::string& name) const {
  const std::string folder = schema != kTemporary ? FileNameOf(schema) : temporary_.empty() ? kNoTemporary : temporary_;
  return warehouse_ + "/" + folder + (name.empty() ? "" : "/" + FileNameOf(name));
}

Result<std::string> Catalog::MakeTemporary() {
  const std::string name = kTemporaryFolder + std::to_string(SecureRandom64());
  TUSK_TRY(files_->Mkdirs(warehouse_ + "/" + name, false, dfs::NewMode{0700, 0700}));
  temporary_ = name;
  return name;
}

Status Catalog::KeepTemporary() {
  if (temporary_.empty()) return OkStatus();
  const std::string folder = FolderOf(std::string(kTemporary));
  const int64_t now_ms = Clock::System().WallMillis();
  TUSK_ASSIGN(const dfs::FileStatus status, files_->Stat(folder));
  if (std::abs(now_ms - status.modified_ms) < kDayMillis) return OkStatus();
  // The time is the NameNode's alone. By a clock that is behind, the directory would look abandoned at once.
  TUSK_ASSIGN(const int64_t used_ms, dfs::ExpiryTime(*files_, folder, INT64_MAX));
  return files_->SetTimes(folder, used_ms, used_ms);
}

Status Catalog::DropTemporary() {
  if (temporary_.empty()) return OkStatus();
  TUSK_TRY(files_->Delete(FolderOf(std::string(kTemporary)), true, dfs::Trash::kSkip).status());
  temporary_.clear();
  return OkStatus();
}

std::string SequenceFolder(const std::string& folder, const std::string& id) { return folder + "/" + kSequenceFolder + id; }

bool IsLeftOver(const dfs::FileStatus& folder, const std::set<std::string>& named, int64_t now_ms) {
  const std::string name = NameOf(folder);
  const bool unused =
      name.starts_with(kTemporaryFolder) || name.starts_with(".query-") ||
      ((name.starts_with(kSequenceFolder) || name.starts_with(kPasswordFolderPrefix)) && !named.contains(folder.path));
  return unused && folder.modified_ms < now_ms - 7 * kDayMillis;
}

Status Catalog::MakeWarehouse(dfs::FileSystem& superuser) {
  TUSK_ASSIGN(const bool exists, superuser.Exists(FolderOf(std::string(kPublic))));
  for (const std::string& folder : {warehouse_, FolderOf(std::string(kPublic))}) {
    if (exists) break;
    TUSK_TRY(superuser.Mkdirs(folder));
    TUSK_TRY(superuser.SetPermission(folder, kEverybodyButSticky));
  }
  return CatalogVersions::Create(superuser, warehouse_);
}

Result<std::vector<Schema>> Catalog::Schemas() {
  TUSK_ASSIGN(const auto entries, files_->List(warehouse_));
  std::vector<Schema> schemas;
  for (const dfs::FileStatus& entry : entries) {
    const std::string name = NameOfFile(NameOf(entry));
    if (!entry.is_directory || !CheckName(name).ok()) continue;
    schemas.push_back({name, OidOf(entry), entry.owner, entry.mode, entry.modified_ms});
  }
  if (!temporary_.empty()) {
    TUSK_ASSIGN(const dfs::FileStatus own, files_->Stat(FolderOf(std::string(kTemporary))));
    schemas.push_back({std::string(kTemporary), OidOf(own), own.owner, own.mode, own.modified_ms});
  }
  return schemas;
}

Result<Relation> Catalog::FromStatus(const std::string& schema, const dfs::FileStatus& status) {
  Relation relation{schema, NameOfFile(NameOf(status)), OidOf(status), status.owner, status.mode};
  relation.inode = status.inode;
  if (status.is_directory) {
    relation.folder = status.path;
    return relation;
  }
  Kept& kept = definitions_[status.inode.value()];
  if (!kept.definition || kept.modified_ms != status.modified_ms) {
    TUSK_ASSIGN(DefinitionPtr definition, ReadDefinitionFile(*files_, status.path));
    kept = {status.modified_ms, std::move(definition)};
  } else if (!IsSurelyReadable(status, *files_)) {
    TUSK_TRY(files_->CheckAccess(status.path, kRead));  // another user may have read it
  }
  relation.definition = kept.definition;
  if (kept.definition->kind == Definition::Kind::kTable) relation.folder = kept.definition->location;
  if (definitions_.size() > kMaxKeptDefinitions) definitions_.clear();
  return relation;
}

Result<std::vector<Relation>> Catalog::Relations(const std::string& schema, Unreadable unreadable, std::string_view prefix) {
  const auto entries = prefix.empty() ? files_->List(FolderOf(schema)) : ListWithPrefix(*files_, FolderOf(schema), prefix);
  if (!entries.ok() && entries.status().code() == Code::kNotFound) return std::vector<Relation>();
  TUSK_TRY(entries.status());
  std::vector<const dfs::FileStatus*> unread;
  for (const dfs::FileStatus& entry : *entries) {
    if (entry.is_directory || definitions_.contains(entry.inode.value())) continue;
    if (IsFileOf(prefix, NameOfFile(NameOf(entry)))) unread.push_back(&entry);
  }
  const std::vector<DefinitionPtr> prefetched = PrefetchDefinitions(*files_, unread);
  for (size_t i = 0; i < unread.size(); ++i) definitions_[unread[i]->inode.value()] = {unread[i]->modified_ms, prefetched[i]};
  std::vector<Relation> relations;
  for (const dfs::FileStatus& entry : *entries) {
    if (!IsFileOf(prefix, NameOfFile(NameOf(entry)))) continue;
    auto relation = FromStatus(schema, entry);
    // kNotFound: it has been dropped since the listing.
    const Code code = relation.status().code();
    // A file that is no definition must not hide the schema's other relations.
    const bool leads_to_no_file =
        !entry.symlink.empty() && (code == Code::kIsADirectory || code == Code::kNotADirectory || code == Code::kInvalidArgument);
    const bool is_unreadable =
        code == Code::kPermissionDenied || code == Code::kCorruption || entry.length > kMaxDefinitionBytes || leads_to_no_file;
    if (code == Code::kNotFound || (is_unreadable && unreadable == Unreadable::kLeftOut)) continue;
    if (code == Code::kPermissionDenied)
      relation = Relation{schema, NameOfFile(NameOf(entry)), OidOf(entry), entry.owner, entry.mode};
    TUSK_TRY(relation.status());
    relations.push_back(std::move(*relation));
  }
  return relations;
}

Result<std::optional<Relation>> Catalog::Find(const std::string& schema, const std::string& name) {
  const bool is_object = IsFileOf(kTypeFile, name) || IsFileOf(kFunctionFile, name) || IsFileOf(kDependentFile, name);
  if (!CheckName(schema).ok() || !(is_object || CheckName(name).ok())) return std::optional<Relation>();
  const auto status = files_->Stat(FolderOf(schema, name));
  if (!status.ok() && status.status().code() == Code::kNotFound) return std::optional<Relation>();
  TUSK_TRY(status.status());
  TUSK_ASSIGN(Relation relation, FromStatus(schema, *status));
  return std::optional(std::move(relation));
}

std::shared_ptr<dfs::FileSystem> Catalog::FilesOfTable(const std::string& folder) const {
  const std::shared_ptr<dfs::FileSystem> borrowed = borrowed_ ? borrowed_(folder) : nullptr;
  return borrowed ? borrowed : files_;
}

Result<tables::SnapshotPtr> Catalog::Snapshot(const std::string& folder) {
  if (snapshots_.size() > kMaxKept) snapshots_.clear();
  tables::SnapshotPtr& kept = snapshots_[folder];
  auto latest = tables::Latest(*FilesOfTable(folder), folder, format_, kept);
  if (latest.ok()) kept = *latest;
  return latest;
}

Result<tables::SnapshotPtr> Catalog::CaughtUp(const std::string& folder) {
  TUSK_ASSIGN(tables::SnapshotPtr table, Snapshot(folder));
  if (!catch_up_) return table;
  const Result<bool> changed = catch_up_(folder, table);
  // To callers kNotFound means that there is no table.
  if (changed.status().code() == Code::kNotFound && Snapshot(folder).ok()) return IoError(changed.status().message());
  TUSK_TRY(changed.status());
  return *changed ? Snapshot(folder) : table;
}

Status Catalog::SignDefinition(const std::string& path, const std::string& owner) {
  return files_->SetXattr(path, {std::string(kAuthor), owner}, dfs::XattrWrite::kAny);
}

bool Catalog::IsSigned(const Relation& relation) const {
  const std::string path = FolderOf(relation.schema, relation.name);
  const auto found = files_->GetXattrs(path, {std::string(kAuthor)});
  if (!found.ok() || found->size() != 1 || found->front().value != relation.owner) return false;
  // A file that has its owner from its directory may have been written by anybody who could write there.
  const auto acl = files_->GetAcl(path);
  return acl.ok() && std::ranges::count(acl->entries, dfs::kDirectoryOwnerName, &dfs::AclEntry::name) == 0;
}

Status Catalog::CommentOnSchema(const std::string& name, const std::string& text) {
  if (text.empty()) {
    const Status removed = files_->RemoveXattr(FolderOf(name), std::string(kComment));
    return removed.code() == Code::kFailedPrecondition ? OkStatus() : removed;  // there was none
  }
  return files_->SetXattr(FolderOf(name), {std::string(kComment), text}, dfs::XattrWrite::kAny);
}

Result<std::string> Catalog::CommentOf(const Schema& schema) {
  TUSK_ASSIGN(const auto attributes, files_->GetXattrs(FolderOf(schema.name), {}));
  const auto comment = std::ranges::find(attributes, kComment, &dfs::Xattr::name);
  return comment == attributes.end() ? std::string() : comment->value;
}

}  // namespace tusk::sql::catalog
