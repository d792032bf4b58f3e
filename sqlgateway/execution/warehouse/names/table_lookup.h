// Finds a table and checks a writer's privilege without starting an engine, so that a server can do both for each request.
//
// Errors: those of the file system. Thread: any.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "sqlgateway/execution/warehouse/privileges/access_control.h"
#include "sqlgateway/storage/catalog/catalog.h"

namespace tusk::sql::warehouse {

// Returns the committed relation with exactly this name in the warehouse at `path`, or nothing if there is none.
Result<std::optional<catalog::Relation>> LookUpRelation(std::shared_ptr<dfs::FileSystem> files, const std::string& path,
                                                        const std::string& schema, const std::string& name);

// Fails with kPermissionDenied unless `user`, who is the user of `files`, holds this one writing privilege on the table.
Status CheckMayWrite(dfs::FileSystem& files, const std::string& user, const FilesOfUser& files_of, const std::string& path,
                     const catalog::Relation& table, catalog::Privileges needed);

// Fails with 42501 unless the inode is stored at `path` itself. The message begins with `refusal`. Only the warehouse may be
// stored behind a symlink, because the operator has chosen that.
Status CheckPathHasNoLinks(dfs::FileSystem& files, const std::string& warehouse, const std::string& path, dfs::InodeId inode,
                           const std::string& refusal);

struct TableOwner {
  std::string name;
  std::shared_ptr<dfs::FileSystem> files;  // with that user's rights, and anchored at the table's directory
};

// Returns the user with whose rights a server may act on what the log in `folder` says. That is the owner of both the directory
// and the log, because anybody can put a log into a shared directory. If they have two owners, it is `user` if that is one of
// them, and otherwise the result is kPermissionDenied. `user` is empty for work that must not have a reader's rights.
Result<TableOwner> FindTableOwner(dfs::FileSystem& files, const std::string& user, const FilesOfUser& files_of,
                                  const std::string& folder);

}  // namespace tusk::sql::warehouse
