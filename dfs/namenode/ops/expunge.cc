// expunge: the caller's own trash, now: a checkpoint of what was deleted lately, and an end to what is too old, or to everything.
#include <limits>

#include "dfs/namenode/ops/operation.h"
#include "dfs/namenode/trash_emptier.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/trash.h"

namespace tusk::dfs::namenode {

Task<Status> Serve(Core& core, const CallContext&, Request<kExpunge> request, Reply<kExpunge> reply) {
  std::optional<Answer> kept;
  TUSK_CO_TRY(Admit(core, request.getCaller(), kept));
  TUSK_CO_ASSIGN(const std::string trash, TrashOfCaller(request.getCaller()));
  TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
  Expunged done;
  Status emptied;
  if (request.getImmediately()) {
    TUSK_CO_TRY(co_await MakeCheckpoint(core, trash, done));
    emptied = co_await DeleteCheckpoints(core, who, trash, std::numeric_limits<int64_t>::max(), done);
  } else {  // in this order: without an interval the new checkpoint would be too old at once
    const int64_t oldest = core.clock.WallMillis() - core.options.trash_interval.count();
    emptied = co_await DeleteCheckpoints(core, who, trash, oldest, done);
    TUSK_CO_TRY(co_await MakeCheckpoint(core, trash, done));
  }
  TUSK_CO_TRY(std::move(emptied));
  reply.setMade(done.made);
  auto deleted = reply.initDeleted(static_cast<unsigned>(done.deleted.size()));
  for (unsigned i = 0; i < deleted.size(); ++i) deleted.set(i, done.deleted[i]);
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
