// The session of a tab of the editor: a connection to the gateway, and the script that runs or ran last on it.
//
// Thread: any. A script runs on a thread of its own.
#pragma once

#include <memory>
#include <mutex>
#include <thread>

#include "cluster/console/sql/history.h"
#include "cluster/console/sql/script_runner.h"

namespace tusk::console {

class EditorSession {
 public:
  explicit EditorSession(std::unique_ptr<GatewayConnection> connection) : connection_(std::move(connection)) {}
  EditorSession(const EditorSession&) = delete;
  ~EditorSession() { End(); }

  // Adds the run to the history and starts it.
  // Errors: kAborted while another script runs, and kUnavailable if the session has lost its connection. Nothing is sent then.
  Status Start(ScriptOrder order, const std::shared_ptr<ScriptRun>& run, History& history);

  bool IsBusy() const;
  // Whether ending the session would lose no transaction.
  bool IsDisposable() const;
  // Closes the connection, upon which the gateway ends its statement and rolls its transaction back.
  void End();

 private:
  mutable std::mutex mutex_;
  std::unique_ptr<GatewayConnection> connection_;
  std::shared_ptr<ScriptRun> last_run_;
  std::thread thread_;
};

}  // namespace tusk::console
