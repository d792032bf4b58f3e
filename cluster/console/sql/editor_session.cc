#include "cluster/console/sql/editor_session.h"

#include <utility>

namespace tusk::console {
namespace {

// A gateway that ends a session sends an error and then closes the connection, which takes a second read to see.
bool IsStillConnected(PGconn* connection) { return PQconsumeInput(connection) != 0 && PQconsumeInput(connection) != 0; }

}  // namespace

Status EditorSession::Start(ScriptOrder order, const std::shared_ptr<ScriptRun>& run, History& history) {
  const std::lock_guard lock(mutex_);
  if (last_run_ && !last_run_->transaction())
    return Aborted("a script is still running in this session; wait for it, or cancel it");
  if (thread_.joinable()) thread_.join();
  if (!connection_ || (last_run_ && last_run_->transaction() == "lost") || !IsStillConnected(connection_->get()))
    return Unavailable("its connection to the SQL gateway was lost");
  if (last_run_) last_run_->Retire();
  thread_ = std::thread([connection = connection_.get(), order = std::move(order), run, &history] {
    run->Finish(RunScript(*connection, order, *run),
                [&](const json::object& summary) { return history.Store(run->user(), summary); });
  });
  last_run_ = run;
  history.Add(run);
  return OkStatus();
}

bool EditorSession::IsBusy() const {
  const std::lock_guard lock(mutex_);
  return last_run_ && !last_run_->transaction();
}

bool EditorSession::IsDisposable() const {
  const std::lock_guard lock(mutex_);
  return !last_run_ || last_run_->transaction() == "idle" || last_run_->transaction() == "lost";
}

void EditorSession::End() {
  const std::lock_guard lock(mutex_);
  if (!connection_) return;
  if (last_run_) last_run_->RequestCancel();
  connection_->Abandon();
  if (thread_.joinable()) thread_.join();
  connection_.reset();
  if (last_run_) last_run_->Retire();
}

}  // namespace tusk::console
