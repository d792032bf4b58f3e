#include "sqlgateway/server/gateway/compactor.h"

#include <glog/logging.h>

#include "common/text/sql_template.h"
#include "sqlgateway/values/protocol/session_state.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql::gateway {

void Compactor::Check(bool idle) {
  if (worker_ != nullptr || !workers_.has_free()) return;
  is_due_ = !due_.empty();
  if (!is_due_ && (tables_.empty() || !idle)) return;
  std::set<CompactionCandidate>& queue = is_due_ ? due_ : tables_;
  now_ = std::move(queue.extract(queue.begin()).value());
  if (is_due_ && !now_.name.empty()) tables_.insert(now_);
  OnWorker(workers_.Acquire(*this, 0));
}

void Compactor::OnWorker(std::shared_ptr<Worker> worker) {
  worker_ = std::move(worker);
  SessionState state;
  state.user = now_.owner;
  worker_->Serve(*this, next_attachment_(), Encode(state));
  const std::string table = now_.name.empty() ? "" : FormatSql("{}.{}", SqlName(now_.schema), SqlName(now_.name));
  const std::string sql =
      FormatSql("VACUUM ({} {}) {}", RawSql(link::kAutoCompactionOption), SqlString(is_due_ ? "due" : "idle"), RawSql(table));
  worker_->Send(EncodeMessage('Q', sql + std::string(1, '\0')));
}

void Compactor::Yield() {
  if (worker_ != nullptr && !is_due_) worker_->Cancel();
}

void Compactor::OnAnswer(const Message& answer) {
  if (answer.type == 'E') LOG(INFO) << "small files of " << now_.schema << "." << now_.name << " stay as they are for now";
}

bool Compactor::OnSessionIdle(uint64_t, std::string_view) {
  worker_ = nullptr;
  return true;
}

}  // namespace tusk::sql::gateway
