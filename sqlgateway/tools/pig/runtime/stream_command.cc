#include "sqlgateway/tools/pig/runtime/stream_command.h"

#include <filesystem>
#include <sstream>

#include "common/base/try.h"
#include "common/storage/disk.h"
#include "dfs/protocol/path.h"

namespace tusk::sql::pig {
namespace {

constexpr uint64_t kMaxShippedFileBytes = 256 << 20;

// Returns how a command reads or writes its rows.
Result<Storage> StorageOfChannels(const std::vector<syntax::StreamCommand::Channel>& channels, bool is_input) {
  for (const auto& channel : channels) {
    if (!channel.file.empty() || channels.size() > 1)
      return ErrorAt(channel.at, "a command can only use stdin and stdout, not the files of INPUT and OUTPUT",
                     Code::kUnimplemented);
  }
  if (channels.empty() || !channels[0].function) return Storage{};
  TUSK_ASSIGN(Storage storage, is_input ? ParseStorer(*channels[0].function) : ParseLoader(*channels[0].function));
  if (storage.format == StorageFormat::kDelimited && storage.tag == Storage::Tag::kNone) return storage;
  return ErrorAt(channels[0].at, "the rows of a command must use PigStreaming, not " + channels[0].function->name,
                 Code::kUnimplemented);
}

// Copies the files of SHIP to where tasks can read them. Without SHIP, it takes the local files that the command names.
Status AddCommandFiles(const syntax::StreamCommand& command, Runner& runner, Executor& executor, WriteSpec* spec) {
  for (const std::string& cached : command.cache) {
    const size_t mark = cached.rfind('#');
    TUSK_ASSIGN(const std::string path, runner.Resolve(cached.substr(0, mark)));
    spec->command_files.emplace_back(path, dfs::PathName(mark == cached.npos ? path : "/" + cached.substr(mark + 1)));
  }
  std::vector<std::pair<std::string, std::string>> shipped;
  for (const std::string& path : command.ship) shipped.emplace_back(path, std::filesystem::path(path).filename());
  std::istringstream words(command.ship.empty() ? command.command : "");
  for (std::string word; words >> word;) {
    std::error_code error;
    if (!word.starts_with('/') && word.find("..") == word.npos && std::filesystem::is_regular_file(word, error))
      shipped.emplace_back(word, word);
  }
  for (const auto& [path, name] : shipped) {
    TUSK_ASSIGN(const std::string bytes, storage::ReadFile(storage::Disk::Posix(), path, kMaxShippedFileBytes));
    TUSK_ASSIGN(const std::string copy, executor.NewTemporaryDirectory());
    TUSK_TRY(dfs::WriteWholeFile(*runner.files(), copy + "/shipped", bytes, {}));
    spec->command_files.emplace_back(copy + "/shipped", name);
  }
  return OkStatus();
}

}  // namespace

Status CheckCommand(const syntax::StreamCommand& command) {
  if (command.command.find_first_not_of(" \t\n") == std::string::npos) return ErrorAt(command.at, "the command is empty");
  if (!command.error_directory.empty())
    return ErrorAt(command.at, "STDERR is not supported; a command's errors go to the standard error, or to the log of its task",
                   Code::kUnimplemented);
  TUSK_TRY(StorageOfChannels(command.input, true));
  return StorageOfChannels(command.output, false).status();
}

Status PrepareStream(const Step& step, Runner& runner, bool is_local, Executor& executor, WriteSpec* written, ScanSpec* read) {
  const syntax::StreamCommand& command = step.command;
  TUSK_TRY(CheckCommand(command));
  TUSK_ASSIGN(written->storage, StorageOfChannels(command.input, true));
  TUSK_ASSIGN(read->storage, StorageOfChannels(command.output, false));
  written->schema = step.query.schema;
  written->command = command.command;
  written->runs_in_place = is_local && command.cache.empty();
  read->schema = step.stream_schema;
  read->shown_as = "the output of `" + command.command + "`";
  return written->runs_in_place ? OkStatus() : AddCommandFiles(command, runner, executor, written);
}

}  // namespace tusk::sql::pig
