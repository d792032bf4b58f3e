#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {

Task<Status> Serve(Core& core, const CallContext&, Request<kSafeMode> request, Reply<kSafeMode> reply) {
  if (request.getAction() != wire::SafeModeRequest::Action::GET) {
    TUSK_CO_TRY(CheckAdmin(core, request.getCaller(), "enter or leave safe mode"));
  }
  if (request.getAction() == wire::SafeModeRequest::Action::LEAVE && core.safe_mode.awaits_confirmation()) {
    if (!request.getForce()) co_return FailedPrecondition("cannot leave safe mode: " + core.safe_mode.reason());
    TUSK_CO_TRY(co_await ConfirmDirectory(core));
  }
  const bool enter = request.getAction() == wire::SafeModeRequest::Action::ENTER;
  if (enter || request.getAction() == wire::SafeModeRequest::Action::LEAVE) {
    TUSK_CO_TRY(co_await core.operator_state.PublishSafeMode(enter));
  }
  core.UpdateSafeMode();
  reply.setOn(core.safe_mode.on());
  reply.setReason(core.safe_mode.reason());
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
