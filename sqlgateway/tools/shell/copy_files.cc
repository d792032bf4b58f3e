// \copy: COPY between the server and files or programs of this machine.
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include "common/cli/progress.h"
#include "common/process/shell_command.h"
#include "common/text/lenient_decoder.h"
#include "sqlgateway/tools/shell/backslash.h"
#include "sqlgateway/tools/shell/command_words.h"

namespace tusk::sql::shell {
namespace {

// A file, or a program's other end.
class LocalEnd {
 public:
  static Result<std::unique_ptr<LocalEnd>> Open(const CopyCommand& order) {
    const bool program = order.place == CopyCommand::Place::kProgram;
    const std::string path = program ? order.path : ExpandHome(order.path);
    struct stat status {};
    if (!program && ::stat(path.c_str(), &status) == 0 && S_ISDIR(status.st_mode)) {
      return InvalidArgument("cannot copy: " + path + " is a folder");
    }
    const auto direction = order.from ? process::PipeDirection::kFromCommand : process::PipeDirection::kToCommand;
    FILE* file = program ? process::OpenShellPipe(path, direction) : std::fopen(path.c_str(), order.from ? "re" : "we");
    if (file == nullptr) return FromErrno(errno, "cannot open " + path);
    if (program) IgnoreClosedPipes(true);
    return std::unique_ptr<LocalEnd>(new LocalEnd(file, path, program, order.from ? static_cast<uint64_t>(status.st_size) : 0));
  }
  ~LocalEnd() { (void)Close(); }

  Result<std::optional<std::string>> Read() {
    std::string bytes(64 << 10, '\0'), text;
    while (!ended_) {
      const size_t got = std::fread(bytes.data(), 1, bytes.size(), file_);
      if (got == 0 && std::ferror(file_) != 0) return FromErrno(errno, "cannot read " + path_);
      progress_.Add(got);
      if (got == 0) {
        ended_ = true;
        decoder_.Finish(&text);
      } else {
        if (!binary_) binary_ = std::string_view(bytes).starts_with("PGCOPY\n");
        *binary_ ? static_cast<void>(text.append(bytes, 0, got)) : decoder_.Add({bytes.data(), got}, &text);
      }
      if (!text.empty()) return std::optional(std::move(text));
    }
    return std::optional<std::string>();
  }

  Status Write(std::string_view data) {
    if (std::fwrite(data.data(), 1, data.size(), file_) != data.size()) return FromErrno(errno, "cannot write " + path_);
    progress_.Add(data.size());
    return OkStatus();
  }

  Status Close() {
    if (file_ == nullptr) return OkStatus();
    progress_.Finish();
    FILE* file = std::exchange(file_, nullptr);
    if (!program_) return std::fclose(file) == 0 ? OkStatus() : FromErrno(errno, "cannot write " + path_);
    // Closing writes what is still buffered, and the program may have ended already.
    const bool succeeded = process::CloseShellPipe(file);
    IgnoreClosedPipes(false);
    return succeeded ? OkStatus() : FailedPrecondition("the program failed: " + path_);
  }

 private:
  LocalEnd(FILE* file, std::string path, bool program, uint64_t size)
      : file_(file),
        path_(std::move(path)),
        program_(program),
        progress_({.label = "copy", .total = size, .enabled = cli::StdErrIsTerminal()}) {}

  FILE* file_;
  const std::string path_;
  const bool program_;
  cli::Progress progress_;
  text::LenientDecoder decoder_;  // a CSV file as a Windows tool saves it
  std::optional<bool> binary_;    // known from the first bytes
  bool ended_ = false;
};

}  // namespace

Next CopyFiles(Session& session, const std::string& arguments, const Origin& origin, const CopyStreams& streams) {
  const auto order = ParseCopyCommand(arguments);
  if (!order.ok()) return ReportError(origin, order.status());
  const std::string last_statement = session.last_statement;
  if (order->place == CopyCommand::Place::kShell) return RunStatement(session, order->statement, origin, streams);
  const auto end = LocalEnd::Open(*order);
  if (!end.ok()) return ReportError(origin, end.status());
  const CopyStreams files = {.read = [&end] { return (*end)->Read(); },
                             .write = [&end](std::string_view data) { return (*end)->Write(data); }};
  const Next next = RunStatement(session, order->statement, origin, files);
  session.last_statement = last_statement;
  const Status closed = (*end)->Close();
  return next == Next::kOn && !closed.ok() ? ReportError(origin, closed) : next;
}

}  // namespace tusk::sql::shell
