// The command of STREAM or a Python interpreter: a program that reads lines and writes lines, and that a stopped query ends.
//
// Errors: as mr::FilterProcess, and kCancelled. A failure of the program is an SQL error, so that a job does not repeat it.
// Thread: one at a time. The thread that started the program must live as long.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "mapreduce/hadoop_streaming/filter_process.h"

namespace tusk::sql::pig {

class ChildProgram {
 public:
  // The caller sets `what`, `words`, `directory`, `environment` and `on_line`.
  static Result<std::unique_ptr<ChildProgram>> Start(mr::FilterProcess::Options options, std::function<bool()> is_stopped);

  Status Write(std::string_view lines);
  Status Await(const std::function<bool()>& enough);
  Status Finish();

 private:
  ChildProgram() = default;
  Status RepeatWhileSilent(const std::function<Status()>& wait);

  std::unique_ptr<mr::FilterProcess> process_;
  std::function<bool()> is_stopped_;
  // What `on_line` has returned, which may have the same code as a silence.
  Status consumed_;
};

}  // namespace tusk::sql::pig
