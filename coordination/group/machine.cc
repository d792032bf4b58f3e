#include "coordination/group/machine.h"

namespace tusk::coordination {

Task<Result<Snapshot>> StateMachine::SnapshotToSend(LogIndex) {
  std::optional<Snapshot> newest = NewestSnapshot();
  if (!newest) co_return NotFound("there is no snapshot yet");
  co_return std::move(*newest);
}

}  // namespace tusk::coordination
