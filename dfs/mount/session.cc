#include "dfs/mount/session.h"

#include <cstring>

#include "dfs/client/uri.h"
#include "dfs/mount/mount.h"

namespace tusk::dfs::mount {
namespace {

constexpr unsigned kMaxThreads = 64;  // operations at a time: those that wait for a NameNode or a DataNode must not stop others

void* Begin(fuse_conn_info* connection, fuse_config* config) {
  config->use_ino = 1;
  // The umask does not count in a directory with a default access control list: the NameNode knows.
  connection->want |= connection->capable & FUSE_CAP_DONT_MASK;
  return fuse_get_context()->private_data;
}

fuse_operations Operations() {
  fuse_operations operations{};
  operations.init = Begin;
  SetNameOperations(operations);
  SetAttributeOperations(operations);
  SetFileOperations(operations);
  return operations;
}

struct FuseEnd {
  void operator()(fuse* session) const { fuse_destroy(session); }
};

// libfuse has said on standard error what was wrong.
Status Refused(const std::string& what) { return FailedPrecondition(what + "; the line above says why"); }

}  // namespace

Status Serve(const ClientOptions& client, const SessionOptions& options) {
  Mount mount(client);
  std::vector<std::string> words = {"tusk mount", "-o", "subtype=tusk,fsname=" + UriOf(client)};
  for (const std::string& option : options.options) words.insert(words.end(), {"-o", option});
  std::vector<char*> arguments;
  for (std::string& word : words) arguments.push_back(word.data());
  fuse_args args = FUSE_ARGS_INIT(static_cast<int>(arguments.size()), arguments.data());

  const fuse_operations operations = Operations();
  const std::unique_ptr<fuse, FuseEnd> session(fuse_new(&args, &operations, sizeof(operations), &mount));
  fuse_opt_free_args(&args);
  if (!session) return InvalidArgument("libfuse does not take these options; the line above says which");
  if (fuse_mount(session.get(), options.mount_point.c_str()) != 0) return Refused("cannot mount at " + options.mount_point);
  Status status;
  if (fuse_daemonize(options.foreground ? 1 : 0) != 0 || fuse_set_signal_handlers(fuse_get_session(session.get())) != 0) {
    status = Refused("cannot serve " + options.mount_point);
  } else {
    if (!options.foreground) options.in_background();
    fuse_loop_config* loop = fuse_loop_cfg_create();
    fuse_loop_cfg_set_max_threads(loop, kMaxThreads);
    const int ended = fuse_loop_mt(session.get(), loop);  // 0, or the signal that ended it
    fuse_loop_cfg_destroy(loop);
    if (ended < 0) status = IoError("the mount at " + options.mount_point + " has ended: " + std::strerror(-ended));
    fuse_remove_signal_handlers(fuse_get_session(session.get()));
  }
  fuse_unmount(session.get());
  mount.writers.CloseAll();
  return status;
}

}  // namespace tusk::dfs::mount
