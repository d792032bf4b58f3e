// prepare_backup: what a backup needs to know of the NameNode, and its right to hold the writes of DataNodes.
#include <vector>
#include "common/base/byte_codec.h"
#include "dfs/namenode/namespace/quota.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::namenode {
namespace {

void FillDirectoryQuotas(const View& view, Reply<kPrepareBackup> reply) {
  std::vector<InodeId> directories;
  view.Scan(QuotaKey(InodeId()).substr(0, 1), "", [&](std::string_view key, std::string_view) {
    directories.emplace_back(BigEndian(key.substr(1)));
    return true;
  });
  auto quotas = reply.initQuotas(static_cast<unsigned>(directories.size()));
  for (unsigned i = 0; i < quotas.size(); ++i) {
    const auto quota = FindQuota(view, directories[i]).value();
    quotas[i].setDirectory(directories[i].value());
    quotas[i].setNames(quota.names_limit);
    quotas[i].setSpace(quota.space_limit);
  }
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kPrepareBackup> request, Reply<kPrepareBackup> reply) {
  TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
  TUSK_CO_TRY(CheckSuperuser(who, "back up or restore the cluster"));
  reply.setClusterId(core.options.cluster_id);
  reply.setNextInode(core.state->meta().next_inode);
  reply.setHoldToken(AsData(core.tokens.Mint(BlockId(), kCopyAccess, who.user)));
  FillDirectoryQuotas(core.state->view(), reply);
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
