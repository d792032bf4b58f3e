// The local side of copies: files here and standard input.
//
// Errors name the local path and what to do, so the shell tells them as they are. Thread: any.
#pragma once

#include <filesystem>
#include <string>

#include "common/storage/disk.h"
#include "dfs/shell/transfer.h"

namespace tusk::dfs::shell {

inline constexpr std::string_view kStandardStream = "-";  // instead of a local path: standard input or output

// The path here that a word means: "file:///a%20b", as programs write addresses, is "/a b". kInvalidArgument: the address is of
// another place.
Result<std::string> DecodedLocalPath(const std::string& word);

// What reading or writing the local `path` came to, as a sentence.
Status LocalReadError(const Status& status, const std::string& path);
Status LocalWriteError(const Status& status, const std::string& path);

// Gives every byte of a local file, a device or a pipe, of standard input for "-", to `sink`.
Status ReadLocalFile(const std::string& path, const Sink& sink);

// Returns what is at a path that is about to be written, which may be nothing. A failed look-up is an error.
Result<std::filesystem::file_status> LocalTargetStatus(const std::string& path, bool follow);

struct LocalWrite {
  bool follow = true;    // a symlink: the file that it leads to is written; else it is replaced
  bool durable = false;  // on disk, with its name, on return
  storage::Disk& disk = storage::Disk::Posix();
};
// Writes a local file from what `source` gives: beside it first, renamed at the end, removed on failure. An existing file is
// replaced; a device or a pipe gets the bytes.
Status WriteLocalFile(const std::string& path, const std::function<Status(const Sink&)>& source, const LocalWrite& how = {});

}  // namespace tusk::dfs::shell
