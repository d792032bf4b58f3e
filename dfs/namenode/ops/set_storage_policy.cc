// set_storage_policy: on which types of storage the replicas of a file, or of what comes into a directory, shall lie. Replicas
// that there are stay where they are until somebody asks for more (satisfy_storage_policy.cc).
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/storage_policy.h"

namespace tusk::dfs::namenode {
namespace {

// A file cannot get the policy of replicas that begin in memory, nor lose it.
Status CheckPolicyOfFile(const StoragePolicy* policy, const StoragePolicy* before) {
  if (policy != nullptr && policy->only_at_creation) {
    return InvalidArgument("Policy " + ToText(*policy) + " cannot be set after file creation; set it for a directory");
  }
  if (before == nullptr || !before->only_at_creation) return OkStatus();
  return InvalidArgument("Existing policy " + std::string(before->name) + " cannot be changed after file creation");
}

}  // namespace

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::SET_STORAGE_POLICY> entry, Answer&) {
  const auto edit = entry.getSetStoragePolicy();
  TUSK_ASSIGN(Found found, FindAllowed(tx, context.who, BytesOf(edit.getPath()), {.target = kWrite}));
  const bool is_being_created = found.inode.under_construction && found.inode.block_count == 0;
  if (!found.inode.is_directory && !is_being_created) {
    TUSK_TRY(CheckPolicyOfFile(FindStoragePolicy(edit.getPolicy()), FindStoragePolicy(found.inode.storage_policy)));
  }
  found.inode.storage_policy = edit.getPolicy() & kMaxStoragePolicy;
  PutInode(tx, found.id, found.inode);
  ++tx.meta.policies;
  return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kSetStoragePolicy> request, Reply<kSetStoragePolicy>) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  if (request.getPolicy() != kNoStoragePolicy && FindStoragePolicy(request.getPolicy()) == nullptr) {
    co_return InvalidArgument("Cannot find a block policy with the id " + std::to_string(request.getPolicy()));
  }
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) {
    auto set = edit.initSetStoragePolicy();
    set.setPath(DataOf(path));
    set.setPolicy(request.getPolicy());
    return OkStatus();
  }));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
