// -appendToFile: local bytes to the end of a file.
#include <algorithm>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/protocol/directory_owner.h"
#include "dfs/protocol/path.h"
#include "dfs/shell/local_file.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

Status ReadAll(std::span<const std::string> sources, const Sink& sink) {
  for (const std::string& source : sources) TUSK_TRY(ReadLocalFile(source, sink));
  return OkStatus();
}

Status AppendAll(FileSystem& fs, std::span<const std::string> sources, const std::string& path) {
  TUSK_ASSIGN(auto out, fs.Append(path));
  const Status read = ReadAll(sources, [&](std::span<const std::byte> bytes) { return out->Write(bytes); });
  const Status closed = out->Close();  // also what came before a failure: it is in the file
  return read.ok() ? closed : read;
}

// On blocks of their own: a file beside it becomes the end of this one.
Status AppendBlocks(FileSystem& fs, std::span<const std::string> sources, const FileStatus& file) {
  const std::string beside = CopyingName(file.path, SecureRandom64());
  // It is private, since the file may be. In a directory that gives new files to its owner, that would shut the writer out.
  TUSK_ASSIGN(const AclStatus directory, fs.GetAcl(std::string(PathParent(file.path))));
  const bool is_given_away = std::ranges::count(directory.entries, kDirectoryOwnerName, &AclEntry::name) > 0;
  const std::optional<NewMode> mode = is_given_away ? std::nullopt : std::optional(NewMode{0600, 0600});
  TUSK_TRY(WriteFileAtomically(fs, beside,
                               {.create = {.create_parents = false,
                                           .block_size = file.block_size,
                                           .replication = file.replication,
                                           .mode = mode,
                                           .becomes = beside},
                                .direct = true},
                               [&](const Sink& sink) { return ReadAll(sources, sink); }));
  TUSK_ASSIGN(const FileStatus added, fs.Stat(beside));
  const Status joined = added.length == 0 ? OkStatus() : fs.Concat(file.path, {beside});
  if (joined.ok() && added.length > 0) return joined;
  const auto removed = fs.Delete(beside, false, Trash::kSkip);
  return joined.ok() ? removed.status() : joined;
}

Status Append(FileSystem& fs, std::span<const std::string> sources, const std::string& path, bool new_block) {
  TUSK_TRY(CheckTrailingSlash(fs, path));
  const auto file = fs.Stat(path);
  if (file.ok()) return new_block && !file->is_directory ? AppendBlocks(fs, sources, *file) : AppendAll(fs, sources, path);
  if (file.status().code() != Code::kNotFound) return file.status();
  return WriteFileAtomically(fs, path, {}, [&](const Sink& sink) { return ReadAll(sources, sink); });
}

void RunAppend(Shell& shell, const Arguments& arguments) {
  const auto path = PlaceOf(shell.fs(), arguments.words.back());
  if (!path.ok()) return shell.Fail(arguments.words.back(), path.status());
  const auto sources = std::span(arguments.words).first(arguments.words.size() - 1);
  const cli::InterruptGuard interrupts;
  if (Status status = Append(shell.fs(), sources, *path, arguments.Has("n")); !status.ok()) shell.Fail(*path, status);
}

}  // namespace

Verb AppendToFileVerb() {
  return {.name = "appendToFile",
          .words = "LOCAL ... FILE",
          .summary = "Appends local files to a file of the DFS, which is made if it does not exist; - is standard input.",
          .examples = "  tusk dfs -appendToFile today.log /logs/all\n  date | tusk dfs -appendToFile - /logs/all",
          .options = {{"n", "begin a new block for what is appended", ""}},
          .min_words = 2,
          .paths = LastWord,
          .others_are_local = true,
          .run = RunAppend};
}

}  // namespace tusk::dfs::shell
