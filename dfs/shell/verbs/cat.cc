// -cat: files to standard output.
#include "dfs/shell/transfer.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

void PrintFile(Shell& shell, const FileStatus& file) {
  const Status status = file.is_directory ? Status(Code::kIsADirectory, file.path + " is a directory")
                                          : ReadDfsFile(shell.fs(), file.path, shell.Output());
  if (!status.ok()) shell.Fail(file.path, status);
}

InFlight::Report ReadAheadOfPrinting(Shell& shell, const FileStatus& file) {
  std::vector<std::byte> bytes;
  const Status read = ReadDfsFile(shell.fs(), file.path, [&](std::span<const std::byte> more) {
    bytes.insert(bytes.end(), more.begin(), more.end());
    return bytes.size() <= kSmallFileBytes ? OkStatus() : ResourceExhausted("the file has grown since it was listed");
  });
  return [&shell, file, read, bytes = std::move(bytes)] {
    if (!shell.out.good()) return;
    if (bytes.size() > kSmallFileBytes) return PrintFile(shell, file);
    const Status printed = shell.Output()(bytes);
    if (!printed.ok() || !read.ok()) shell.Fail(file.path, printed.ok() ? read : printed);
  };
}

void RunCat(Shell& shell, const Arguments& arguments) {
  InFlight small_files;
  for (const FileStatus& file : shell.Expand(arguments.words)) {
    const bool reads_ahead = IsSmallFile(file) && !file.under_construction;
    if (!reads_ahead) small_files.Drain();
    if (!shell.out.good()) return;
    if (reads_ahead) {
      small_files.Add({}, [&shell, file] { return ReadAheadOfPrinting(shell, file); });
    } else {
      PrintFile(shell, file);
    }
  }
}

}  // namespace

Verb CatVerb() {
  return {.name = "cat",
          .words = "PATH ...",
          .summary = "Writes files to standard output.",
          .examples = "  tusk dfs -cat /out/part-r-00000 | head",
          .options = {{"ignoreCrc", "accepted: checksums are always verified", ""}},
          .min_words = 1,
          .run = RunCat};
}

}  // namespace tusk::dfs::shell
