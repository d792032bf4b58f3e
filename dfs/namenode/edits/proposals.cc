#include "dfs/namenode/edits/proposals.h"

#include <utility>

#include "common/base/try.h"

namespace tusk::dfs::namenode {

Status Proposals::OutcomeUnknown() {
  return AskAgain("this NameNode is stopping or has lost the lead; whether the change was made is unknown, ask again");
}

Status Proposals::Append(capnp::MessageBuilder& edit) {
  if (!open_) return log_.NotLeader();
  TUSK_ASSIGN(const coordination::LogIndex index, log_.Append(EncodeEdit(edit)));
  pending_.push_back({index, edit.getSegmentsForOutput().size() == 1});
  return OkStatus();
}

Task<Result<Answer>> Proposals::Propose(capnp::MessageBuilder& edit) {
  edit.getRoot<edit::Edit>().setVersion(kEditVersion);
  TUSK_CO_TRY(Append(edit));
  const Answered answered = co_await asio::async_initiate<const asio::deferred_t, void(Answered)>(
      [this]<class Handler>(Handler&& handler) { Await(std::forward<Handler>(handler)); }, asio::deferred);
  if (!answered.ok()) co_return answered.status();
  co_return answered.value();
}

void Proposals::AnswerOldest(const Answer& answer) {
  const std::unique_ptr<Waiter> waiter = std::move(pending_.front().waiter);
  pending_.pop_front();
  if (waiter) waiter->Set(Answered(answer));
}

void Proposals::Close() {
  open_ = false;
  const Answer unknown = AnswerOf(OutcomeUnknown());
  while (!pending_.empty()) AnswerOldest(unknown);
}

}  // namespace tusk::dfs::namenode
