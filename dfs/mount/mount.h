// One mount: what its operations share, and how each of them runs.
//
// An operation is done for the user who asked, by a client of the DFS of theirs, so that the NameNode judges their rights. Its
// Status becomes an errno; what the caller could not have caused is logged with the whole sentence.
// Thread: any; libfuse calls operations from several.
#pragma once

#include <glog/logging.h>

#include <exception>
#include <memory>
#include <string>

#include "common/base/errno_code.h"
#include "dfs/client/users.h"
#include "dfs/mount/fuse.h"
#include "dfs/mount/hidden_files.h"
#include "dfs/mount/id_names.h"
#include "dfs/mount/open_file.h"

namespace tusk::dfs::mount {

struct Mount {
  explicit Mount(ClientOptions client);
  // The client of the user who asked: whoever mounted is the configured user.
  Result<std::shared_ptr<FileSystem>> Caller();

  const ClientOptions options;
  Users clients;
  IdNames users = IdNames::UsersOfThisMachine();
  IdNames groups = IdNames::GroupsOfThisMachine();
  Writers writers;
  HiddenFiles hidden;
};

// Of the operation that runs on this thread.
inline Mount& ThisMount() { return *static_cast<Mount*>(fuse_get_context()->private_data); }

// 0 or -errno of `status`, which the operation `what` on `path` ended with.
int Told(const char* what, const char* path, const Status& status);

// Runs `body`, which takes the mount and the caller's file system and returns a Status. Nothing thrown leaves: the caller is C.
template <class Body>
int Do(const char* what, const char* path, Body&& body) {
  try {
    Mount& mount = ThisMount();
    auto fs = mount.Caller();
    return Told(what, path, fs.ok() ? body(mount, *fs) : std::move(fs).status());
  } catch (const std::exception& e) {
    return Told(what, path, Internal(e.what()));
  }
}

// Of what the caller makes. `mode` comes without their umask (FUSE_CAP_DONT_MASK).
NewMode ModeOf(mode_t mode);

// Each in a file of its own kind.
void SetNameOperations(fuse_operations& operations);       // what names files and lists them
void SetAttributeOperations(fuse_operations& operations);  // what is told of a file, and its changes
void SetFileOperations(fuse_operations& operations);       // what is done with open files

}  // namespace tusk::dfs::mount
