// The files that a task writes into the DFS: its part of the job's output, and those of its NamedOutputs.
//
// Errors: what goes wrong with a named output is told by CloseNamed. Thread: the task's, for whose thread it is the current one.
// Owner: the task; outlives the job object, whose NamedOutputs point here.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "mapreduce/io/output_file.h"
#include "mapreduce/records/named_output.h"
#include "mapreduce/task/environment.h"

namespace tusk::mr {

class TaskFiles final : public NamedOutputs {
 public:
  TaskFiles(const TaskSpec& spec, const TaskEnvironment& env);
  ~TaskFiles() override;
  TaskFiles(const TaskFiles&) = delete;

  // part-r-00000, or `name`-r-00000: `to` learns its name and where it lies until it is published.
  Result<std::unique_ptr<OutputFile>> Create(const std::string& name, const OutputTraits& output, StagedFile* to) const;
  Emitter& Open(const std::string& name, const OutputTraits& output) override;
  Status CloseNamed(TaskResult* result);

 private:
  struct Named {
    StagedFile staged;
    std::unique_ptr<RecordSink> sink;
    OutputFile* file = nullptr;  // nullptr: it could not be created, and the sink says why
    std::unique_ptr<Emitter> emitter;
  };
  const TaskSpec& spec_;
  const TaskEnvironment& env_;
  std::map<std::string, Named> named_;
};

}  // namespace tusk::mr
