// The worker's second socket: what must reach a statement while it runs, and questions to the gateway.
//
// Thread: its own, beside the one that runs statements; all functions from any.
#pragma once

#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "sqlgateway/server/worker/channel.h"

namespace tusk::sql::worker {

enum class Stop { kNone, kCancelled, kTimedOut };

class Control {
 public:
  // `interrupt` ends what the engine does; `progress` is 0 to 1, or nothing.
  Control(int fd, std::function<void()> interrupt, std::function<std::optional<double>()> progress);
  ~Control();
  Control(const Control&) = delete;

  // Between these two a statement runs, for this attachment; a timeout of 0 is none.
  void Begin(uint64_t attachment, std::chrono::milliseconds timeout);
  Stop End();  // why it was to stop, if it was
  Stop stop() const;
  void SetProgress(std::optional<double> progress);  // of what the statement has others do; nothing: the engine is at work

  std::string Ask(char type, std::string_view body);  // "" when the gateway has gone

 private:
  void Run();

  const int fd_;
  const std::function<void()> interrupt_;
  const std::function<std::optional<double>()> progress_;
  mutable std::mutex mutex_;
  std::condition_variable answered_;
  std::deque<std::string> answers_;
  uint64_t attachment_ = 0;
  bool running_ = false, gone_ = false;
  Stop stop_ = Stop::kNone;
  std::optional<double> elsewhere_;
  std::chrono::steady_clock::time_point begun_, deadline_;
  std::thread thread_;
};

}  // namespace tusk::sql::worker
