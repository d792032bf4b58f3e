// Keeps passwords out of definitions, which everybody with a privilege on the relation can read.
//
// The options that are passwords are stored in WAREHOUSE/.passwords-ID, a directory that only the relation's owner can enter, and
// the definition has the id in their place. Anybody can write such an id into a definition. So the passwords count only for one
// that has the directory's owner, and the location for which they were stored.
// Durability: the passwords are on disk before a definition names them, and never change. VACUUM removes those that none names.
// Errors: those of the file system. Thread: one for each call.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/catalog/definition.h"

namespace tusk::sql::catalog {

inline constexpr std::string_view kPasswordFolderPrefix = ".passwords-";

// Whether a property of a table, such as "sasl.password" or "url", is a password or has one.
bool IsPasswordProperty(std::string_view name, std::string_view value);
// Whether an option of a definition is such a property of Kafka or Hive.
bool IsPasswordOption(std::string_view name, std::string_view value);
// Whether the option has the id of stored passwords.
bool IsPasswordReference(std::string_view name);
bool HasPasswords(const Definition& definition);
// Returns the definition without passwords, and without their id.
Definition WithoutPasswords(Definition definition);

// Returns an empty text if the definition names no stored passwords.
std::string PasswordFolderOf(const std::string& warehouse, const Definition& definition);

// Moves the passwords of the definition into a new directory of `owner`. Returns the paths that it has made, the deepest first.
Result<std::vector<std::string>> StorePasswords(dfs::FileSystem& files, const std::string& warehouse, const std::string& owner,
                                                Definition* definition);
// Returns the definition, which belongs to `owner`, with its passwords in place of their id.
// Errors: kPermissionDenied if the file system's user may not read them, or if they are missing or not those of this relation.
Result<Definition> WithPasswords(dfs::FileSystem& files, const std::string& warehouse, const std::string& owner,
                                 const Definition& definition);

}  // namespace tusk::sql::catalog
