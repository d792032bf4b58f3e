#include "sqlgateway/tools/pig/runtime/child_program.h"

#include <utility>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::pig {

Result<std::unique_ptr<ChildProgram>> ChildProgram::Start(mr::FilterProcess::Options options, std::function<bool()> is_stopped) {
  std::unique_ptr<ChildProgram> program(new ChildProgram);
  program->is_stopped_ = std::move(is_stopped);
  options.on_line = [self = program.get(), consume = std::move(options.on_line)](std::string_view line) {
    return self->consumed_ = self->is_stopped_() ? Cancelled("the query was stopped") : consume(line);
  };
  options.on_report = [](std::string_view) {};
  options.on_exchange = [] {};
  options.silence = std::chrono::milliseconds(100);
  TUSK_ASSIGN(program->process_, mr::FilterProcess::Start(std::move(options)));
  return program;
}

Status ChildProgram::Write(std::string_view lines) {
  return RepeatWhileSilent([&] { return process_->Write(std::exchange(lines, std::string_view(""))); });
}

Status ChildProgram::Await(const std::function<bool()>& enough) {
  return RepeatWhileSilent([&] { return process_->Await(enough); });
}

Status ChildProgram::Finish() {
  return RepeatWhileSilent([this] { return process_->Finish(); });
}

Status ChildProgram::RepeatWhileSilent(const std::function<Status()>& wait) {
  while (!is_stopped_()) {
    Status status = wait();
    TUSK_TRY(consumed_);
    if (status.code() == Code::kAborted) return Refuse(sqlstate::kInvalidParameter, status.message());
    if (status.code() != Code::kDeadlineExceeded) return status;
  }
  return Cancelled("the query was stopped");
}

}  // namespace tusk::sql::pig
