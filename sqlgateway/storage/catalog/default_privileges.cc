#include "sqlgateway/storage/catalog/default_privileges.h"

#include <algorithm>
#include <boost/json.hpp>
#include <tuple>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/client/atomic_change.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/storage/catalog/catalog.h"

namespace tusk::sql::catalog {
namespace {

constexpr char kDefaultsAttribute[] = "user.tusk.default_privileges";
constexpr uint16_t kDefaultsMode = 0755;
constexpr std::pair<const char*, ObjectType> kDefaultsKeys[] = {
    {"tables", ObjectType::kTable}, {"sequences", ObjectType::kSequence}, {"schemas", ObjectType::kSchema}};

// With an ACL, the directory may have its owner from its parent, and so have been made by anybody.
bool IsDefaultsOf(const dfs::FileStatus& status, const std::string& role) {
  return status.is_directory && status.owner == role && !status.has_acl && (status.mode & 022) == 0;
}

Privileges DefaultsInLetters(ObjectType type, std::string_view letters) {
  Privileges privileges = 0;
  for (Privileges bit = 1; bit <= AllPrivileges(type); bit = static_cast<Privileges>(bit << 1)) {
    if ((bit & AllPrivileges(type)) != 0 && letters.find(PrivilegeLetters(bit)) != letters.npos) privileges |= bit;
  }
  return privileges;
}

}  // namespace

DefaultPrivileges BuiltInDefaults(bool is_of_schema) {
  DefaultPrivileges defaults;
  if (!is_of_schema) defaults.schemas[kPublicGrantee] = privilege::kUsage;
  return defaults;
}

dfs::Xattr DefaultsAttribute(const DefaultPrivileges& defaults) {
  DefaultPrivileges all = defaults;
  boost::json::object document;
  for (const auto& [key, type] : kDefaultsKeys) {
    boost::json::object& grants = document[key].emplace_object();
    for (const auto& [grantee, privileges] : all.On(type)) grants[grantee] = PrivilegeLetters(privileges);
  }
  return {kDefaultsAttribute, boost::json::serialize(document)};
}

Result<DefaultPrivileges> ParseDefaults(std::string_view json) {
  const Status damaged = Corruption("the default privileges are damaged");
  boost::system::error_code error;
  boost::json::parse_options options;
  options.allow_invalid_utf8 = true;
  const boost::json::value document = boost::json::parse(json, error, {}, options);
  if (error || !document.is_object()) return damaged;
  DefaultPrivileges defaults;
  for (const auto& [key, type] : kDefaultsKeys) {
    const boost::json::value* const grants = document.get_object().if_contains(key);
    if (grants == nullptr || !grants->is_object()) return damaged;
    for (const auto& grant : grants->get_object()) {
      if (!grant.value().is_string()) return damaged;
      const Privileges privileges = DefaultsInLetters(type, std::string(grant.value().get_string()));
      if (privileges != 0) defaults.On(type)[std::string(grant.key())] = privileges;
    }
  }
  return defaults;
}

std::string DefaultsPath(const std::string& folder, const std::string& role) {
  return dfs::JoinDfsPath(folder, std::string(kDefaultsPrefix) + role);
}

Result<DefaultPrivileges> ReadDefaults(dfs::FileSystem& files, const std::string& folder, const std::string& role,
                                       bool is_of_schema) {
  const std::string path = DefaultsPath(folder, role);
  if (kDefaultsPrefix.size() + role.size() > dfs::kMaxNameBytes) return BuiltInDefaults(is_of_schema);
  const Result<dfs::FileStatus> status = files.StatLink(path);
  if (status.status().code() != Code::kNotFound) TUSK_TRY(status.status());
  if (!status.ok() || !IsDefaultsOf(*status, role)) return BuiltInDefaults(is_of_schema);
  TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, files.GetXattrs(path, {}));
  const auto stored = std::ranges::find(attributes, kDefaultsAttribute, &dfs::Xattr::name);
  if (stored == attributes.end()) return BuiltInDefaults(is_of_schema);
  Result<DefaultPrivileges> defaults = ParseDefaults(stored->value);
  if (!defaults.ok()) return Corruption(defaults.status().message() + "; delete " + path + ", and set them again");
  return defaults;
}

Result<std::vector<std::string>> RolesWithDefaults(dfs::FileSystem& files, const std::string& folder) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, ListWithPrefix(files, folder, kDefaultsPrefix));
  std::vector<std::string> roles;
  for (const dfs::FileStatus& entry : entries) {
    if (IsDefaultsOf(entry, std::string(dfs::PathName(entry.path).substr(kDefaultsPrefix.size())))) roles.push_back(entry.owner);
  }
  return roles;
}

Status PrepareDefaults(dfs::FileSystem& files, const std::string& folder, const std::string& role) {
  const std::string path = DefaultsPath(folder, role);
  const Result<dfs::FileStatus> found = files.StatLink(path);
  if (found.status().code() != Code::kNotFound) TUSK_TRY(found.status());
  if (found.ok() && IsDefaultsOf(*found, role)) return OkStatus();
  // Both are named as the files of transactions are, so that VACUUM removes them.
  const std::string staged = dfs::JoinDfsPath(folder, ".transaction-" + std::to_string(SecureRandom64()));
  dfs::AtomicChange step{.conditions = {dfs::PathCondition::Absent(path)}, .renames = {{staged, path}}};
  if (found.ok()) {
    step.conditions = {{.path = path, .inode = found->inode}};
    step.renames.insert(step.renames.begin(), dfs::RenameStep{path, staged + "-replaced"});
  }
  TUSK_TRY(files.Mkdirs(staged, false, dfs::NewMode{0700, 0700}));
  Status made = files.ChangeAcl(staged, dfs::AclChange::kRemoveAll, {});
  if (made.ok()) made = files.SetPermission(staged, kDefaultsMode);
  if (made.ok()) made = files.SetOwner(staged, role, "");
  if (made.ok()) made = dfs::ChangeAtomically(files, step).status();
  if (made.ok()) return OkStatus();
  std::ignore = files.Delete(staged, false, dfs::Trash::kSkip);
  // Another transaction of the role may have been faster.
  const Result<dfs::FileStatus> now = files.StatLink(path);
  return now.ok() && IsDefaultsOf(*now, role) ? OkStatus() : made;
}

}  // namespace tusk::sql::catalog
