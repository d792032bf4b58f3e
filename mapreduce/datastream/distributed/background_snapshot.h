// Writes the state of a task to a file while the task goes on: a forked child has the memory as it was, and passes it through a pipe to a thread that writes
// the file. So a snapshot holds up the stream for the time of a fork, however large the state is. What lies on the disk the thread copies itself.
//
// Thread: Begin, Abandon and Take on the task's.
#pragma once

#include <atomic>
#include <functional>
#include <optional>
#include <string>
#include <thread>

#include "mapreduce/datastream/checkpoint/stream_files.h"
#include "mapreduce/datastream/runtime/task.h"

namespace tusk::stream {

class BackgroundSnapshot {
 public:
  explicit BackgroundSnapshot(StreamFiles* files) : files_(*files) {}
  ~BackgroundSnapshot();  // ends one that is being written
  Status Begin(Task* task, const std::string& path);
  // Nobody will ask for the one that is being written: it ends as soon as it can.
  void Abandon();
  // Its path when it is finished, once. Errors: it could not be written.
  Result<std::string> Take();

 private:
  Status Write(int from, const std::string& path, const std::function<Status(const WriteBytes&)>& copy_cold);
  void End();

  StreamFiles& files_;
  std::thread writer_;
  std::atomic<bool> done_{false}, ending_{false};
  Status status_;
  std::string path_;
  int child_ = -1;
};

}  // namespace tusk::stream
