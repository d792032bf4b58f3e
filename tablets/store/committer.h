// Commits the small writes of many tablets in rounds, each with one sync of the log, so that no thread waits for a single write.
//
// It waits for nothing but the log. A write whose rows are locked stays for a later round. One that needs a table file, is large,
// has an error or finds its tablet stalled is declined: nothing has happened, and the caller uses Tablet::Execute.
// Thread: any. It has one of its own, which calls `done`.
#pragma once

#include <condition_variable>
#include <functional>
#include <list>
#include <mutex>
#include <optional>
#include <thread>
#include <unordered_map>

#include "tablets/store/write_group.h"

namespace tusk::tablets {

class Committer {
 public:
  // Nothing: declined.
  using Outcome = std::optional<Status>;

  Committer(WriteAheadLog& log, const Clock& clock) : log_(log), clock_(clock) {}

  // All arguments must stay valid until `done` is called, which may be before this returns.
  void Submit(Tablet& tablet, const Table& table, const RowWrite& write, std::function<void(Outcome)> done);
  // Without this, tests run the rounds.
  void Start();
  // Returns how many writes it has finished.
  size_t RunRound();

 private:
  struct Queued {
    Tablet& tablet;
    const Table& table;
    RowWrite write;
    std::function<void(Outcome)> done;
    size_t bytes;
    // The tablet and the row, if it changes only one.
    std::string row;
    TimePoint arrived;
    WriteGroup* group = nullptr;
    Outcome outcome{};
  };

  std::list<Queued> CommitWhatIsFree();
  void Run(const std::stop_token& stop);

  WriteAheadLog& log_;
  const Clock& clock_;
  std::mutex mutex_;
  std::condition_variable has_work_;
  std::list<Queued> arrived_;
  std::unordered_map<std::string, size_t> writes_of_rows_;
  // This belongs to the thread that runs the rounds.
  std::list<Queued> waiting_;
  std::jthread thread_;
};

}  // namespace tusk::tablets
