#include "mapreduce/datastream/command/stream_again.h"

#include <signal.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <fstream>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "common/net/wire_security.h"
#include "common/process/exit_status.h"
#include "common/process/installation.h"
#include "common/process/spawn.h"
#include "common/storage/temporary_files.h"
#include "mapreduce/client/run_binary.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/datastream/status/stream_folder.h"
#include "mapreduce/datastream/status/submitted_program.h"

namespace tusk::mr {
namespace {

constexpr char kRestart[] = "tusk stream restart", kReplay[] = "tusk stream replay";

Result<stream::SubmittedProgram> ProgramOf(Streams& streams, const StreamFacts& facts) {
  // The program runs here with the caller's credentials, which an administrator must not hand to another user's code.
  if (net::WireSecurity::InUse() != nullptr) {
    TUSK_ASSIGN(const dfs::FileStatus file, streams.files().Stat(stream::JobFile(facts.folder)));
    if (file.owner != UserOfFileSystem(streams.files())) {
      return Status(Code::kPermissionDenied, "Permission denied: this would run a program of " + file.owner +
                                                 " with your rights; run the command with a token of " + file.owner);
    }
  }
  const auto text = dfs::ReadWholeFile(streams.files(), stream::ProgramFile(facts.folder), 1 << 20);
  TUSK_TRY(text.status().WithContext("nobody knows what the stream was submitted with; submit it again"));
  TUSK_ASSIGN(stream::SubmittedProgram program, stream::ParseSubmittedProgram(*text));
  if (!program.sent.empty()) program.words.emplace_back(stream::kFilesAsSent);
  return program;
}

// A local copy of the program's file, which goes with its folder.
class LocalProgram {
 public:
  Result<std::string> Fetch(dfs::FileSystem& files, const stream::SubmittedProgram& program) {
    const auto bytes = dfs::ReadWholeFile(files, program.binary, UINT64_MAX);
    TUSK_TRY(bytes.status().WithContext("the program of the stream cannot be fetched; submit it again"));
    TUSK_ASSIGN(folder_, storage::TemporaryDirectory::Make("tusk-program-"));
    const auto path = folder_.path() / std::filesystem::path(program.name).filename();
    std::error_code error;
    std::ofstream(path, std::ios::binary) << *bytes;
    std::filesystem::permissions(path, std::filesystem::perms::owner_all, error);
    if (error || std::filesystem::file_size(path, error) != bytes->size())
      return IoError("the program of the stream cannot be written to " + path.string());
    // A restart must find this out before it stops the stream.
    if (::access(path.c_str(), X_OK) != 0) {
      return FailedPrecondition("the program of the stream cannot run in " + storage::TemporaryParent() +
                                ", which may be mounted with noexec; set TMPDIR to another directory");
    }
    return path.string();
  }

 private:
  storage::TemporaryDirectory folder_;
};

// `words`: with the program at the front. The exit code.
int RunChild(const char* command, const std::vector<std::string>& words) {
  std::fflush(stdout);
  const std::string assignment = std::string(process::kLibraryPathVariable) + "=";
  std::vector<std::string> environment = process::CurrentEnvironment();
  std::erase_if(environment, [&assignment](const std::string& variable) { return variable.starts_with(assignment); });
  environment.push_back(assignment + process::LibraryPathForCopies());
  const auto child = process::Spawn({.arguments = words,
                                     .lookup = process::Lookup::kLikeShell,
                                     .description = "the program " + words.front(),
                                     .environment = std::move(environment)});
  if (!child.ok()) return cli::Fail(command, child.status());
  // Ctrl-C is for the child, for example a debugger.
  const auto before = ::signal(SIGINT, SIG_IGN);
  const auto end = process::Wait(*child);
  ::signal(SIGINT, before);
  if (!end.ok()) return cli::Fail(command, end.status());
  if (end->exited()) return end->code;
  return cli::Fail(command, Aborted("the program was ended by signal " + std::to_string(end->signal)));
}

}  // namespace

int RestartStream(Streams& streams, const StreamFacts& facts, const RunAgain& how, const config::Config& config) {
  LocalProgram local;
  const auto prepare = [&]() -> Result<std::vector<std::string>> {
    TUSK_ASSIGN(const auto program, ProgramOf(streams, facts));
    std::vector<std::string> words = how.tasks == 0 ? program.words : stream::WithoutOptions(program.words, {"--parallelism"});
    if (how.tasks > 0) words.insert(words.end(), {"--parallelism", std::to_string(how.tasks)});
    if (how.json) words.emplace_back("--json");
    TUSK_ASSIGN(const std::string path, local.Fetch(streams.files(), program));
    if (facts.runs()) TUSK_TRY(streams.Stop(facts));
    return WordsFor(path, words, config);
  };
  const auto words = prepare();
  return words.ok() ? RunChild(kRestart, *words) : cli::Fail(kRestart, words.status());
}

int ReplayStream(Streams& streams, const StreamFacts& facts, const RunAgain& how, const config::Config& config) {
  LocalProgram local;
  const auto prepare = [&]() -> Result<std::vector<std::string>> {
    TUSK_ASSIGN(const auto program, ProgramOf(streams, facts));
    std::vector<std::string> words = program.words;
    words.insert(words.end(), {"--replay", std::to_string(how.batch)});
    if (how.json) words.emplace_back("--json");
    if (!how.binary.empty()) return WordsFor(how.binary, words, config);
    TUSK_ASSIGN(const std::string path, local.Fetch(streams.files(), program));
    return WordsFor(path, words, config);
  };
  auto words = prepare();
  if (!words.ok()) return cli::Fail(kReplay, words.status());
  if (how.gdb) words->insert(words->begin(), {"gdb", "--args"});
  return RunChild(kReplay, *words);
}

}  // namespace tusk::mr
