// What ALTER DEFAULT PRIVILEGES has stored: the privileges that the new objects of a role start with.
//
// They are an extended attribute of the empty directory .defaults-ROLE. It is in the warehouse for those that apply everywhere,
// and otherwise in the schema, with which it is renamed, dropped and restored. Everybody can read it, and only the role and
// superusers can change it. Others can create that name too, so it counts only if it is the role's and nobody else can write it.
// Errors: those of the file system; kCorruption. Thread: one for each call.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/catalog/privileges.h"

namespace tusk::sql::catalog {

inline constexpr std::string_view kDefaultsPrefix = ".defaults-";

// By user or kPublicGrantee.
using Grants = std::map<std::string, Privileges>;

struct DefaultPrivileges {
  // Those of tables also apply to views and models.
  Grants tables{}, sequences{}, schemas{};

  Grants& On(ObjectType type) {
    return type == ObjectType::kSchema ? schemas : type == ObjectType::kSequence ? sequences : tables;
  }
  bool operator==(const DefaultPrivileges&) const = default;
};

// Returns what applies while nothing is stored: PUBLIC may use new schemas, and holds nothing else.
DefaultPrivileges BuiltInDefaults(bool is_of_schema);

dfs::Xattr DefaultsAttribute(const DefaultPrivileges& defaults);
Result<DefaultPrivileges> ParseDefaults(std::string_view json);

// In these, `folder` is that of the warehouse or of a schema.
std::string DefaultsPath(const std::string& folder, const std::string& role);
Result<DefaultPrivileges> ReadDefaults(dfs::FileSystem& files, const std::string& folder, const std::string& role,
                                       bool is_of_schema);
Result<std::vector<std::string>> RolesWithDefaults(dfs::FileSystem& files, const std::string& folder);
// Makes the directory that takes the attribute, unless it exists. This replaces what another user has put there.
Status PrepareDefaults(dfs::FileSystem& files, const std::string& folder, const std::string& role);

}  // namespace tusk::sql::catalog
