#include "mapreduce/host/task_files.h"

#include <algorithm>

#include "common/base/try.h"
#include "mapreduce/io/sequence_encoder.h"
#include "mapreduce/task/job_spec.h"

namespace tusk::mr {
namespace {

constexpr size_t kNamedBufferBytes = 64 << 10;
constexpr std::string_view kMainName = "part";

// What all records get where there should be a file.
class RefusingSink final : public RecordSink {
 public:
  explicit RefusingSink(Status why) : why_(std::move(why)) {}
  Status Drain(std::span<const char>, uint64_t) override { return why_; }

 private:
  const Status why_;
};

Status CheckOutputName(const std::string& name) {
  const bool good =
      !name.empty() && name.size() <= 100 && name != kMainName && name[0] != '.' && name[0] != '_' &&
      std::all_of(name.begin(), name.end(), [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-' || c == '.';
      });
  if (good) return OkStatus();
  return InvalidArgument("an output cannot have the name \"" + name +
                         "\"; take letters, digits, '-', '_' and '.', beginning with one of the first two, but not \"part\"");
}

}  // namespace

TaskFiles::TaskFiles(const TaskSpec& spec, const TaskEnvironment& env) : spec_(spec), env_(env) { NamedOutputs::current = this; }
TaskFiles::~TaskFiles() { NamedOutputs::current = nullptr; }

Result<std::unique_ptr<OutputFile>> TaskFiles::Create(const std::string& name, const OutputTraits& output, StagedFile* to) const {
  TUSK_ASSIGN(const compress::Format* format, OutputCompression(*spec_.job));
  const TaskId& task = spec_.attempt.task;
  to->name = PartName(name, task.kind == TaskKind::kMap, task.index);
  std::unique_ptr<compress::Encoder> encoder;
  if (!output.key_class.empty()) {
    to->name += output.extension;
    encoder = MakeRecordEncoder(output, format);  // the file itself says how it is compressed
  } else if (format != nullptr) {
    to->name += format->extension;
    encoder = format->encoder();
  }
  // A process that died has left its file open: the next one writes another.
  const std::string again = spec_.deadly.empty() ? "" : "/again" + std::to_string(spec_.deadly.size());
  to->file = env_.staging + "/jobs/" + task.job + "/" + spec_.attempt.ToString() + again + "/" + to->name;
  return OutputFile::Create(*env_.fs, to->file, spec_.job->output_replication, std::move(encoder));
}

Emitter& TaskFiles::Open(const std::string& name, const OutputTraits& output) {
  Named& named = named_[name];
  if (named.emitter) return *named.emitter;  // two members of one name write to one file
  Status status = CheckOutputName(name);
  if (status.ok()) {
    auto file = Create(name, output, &named.staged);
    status = file.status();
    if (status.ok()) {
      named.file = file->get();
      named.sink = std::move(file).value();
    }
  }
  if (!status.ok()) named.sink = std::make_unique<RefusingSink>(status);
  named.emitter = std::make_unique<Emitter>(output.framing, kNamedBufferBytes, *named.sink);
  return *named.emitter;
}

Status TaskFiles::CloseNamed(TaskResult* result) {
  for (auto& [name, named] : named_) {
    TUSK_TRY(named.emitter->Flush());
    TUSK_TRY(named.file->Close());
    result->named.push_back(named.staged);
  }
  return OkStatus();
}

}  // namespace tusk::mr
