#include "mapreduce/datastream/checkpoint/log_files.h"

#include <algorithm>
#include <charconv>
#include <optional>

#include "common/base/try.h"

namespace tusk::stream {
namespace {

// None: its driver ended before it wrote one.
Result<std::optional<LogHead>> ReadHead(StreamFiles* files, const std::string& path) {
  std::optional<LogHead> head;
  const auto take = [&head](std::string_view piece) -> Result<size_t> {
    LogReader reader(piece);
    LogRecord first;
    const bool whole = reader.Next(&first);
    TUSK_TRY(reader.status());
    if (!whole) return size_t{0};
    if (auto* const found = std::get_if<LogHead>(&first)) head = std::move(*found);
    return StreamFiles::kEnough;
  };
  TUSK_TRY(files->ReadPieces(path, take).status());
  return head;
}

}  // namespace

std::vector<uint64_t> LogNumbers(const std::vector<std::string>& names) {
  std::vector<uint64_t> numbers;
  for (const std::string& name : names) {
    uint64_t number = 0;
    const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), number);
    if (error == std::errc() && end == name.data() + name.size()) numbers.push_back(number);
  }
  std::sort(numbers.begin(), numbers.end());
  return numbers;
}

// The newest head tells where to begin.
Result<LogFiles> FindLogFiles(StreamFiles* files, const std::string& folder, uint64_t unwritten) {
  LogFiles all;
  TUSK_ASSIGN(const auto names, files->Names(folder + "/log"));
  const std::vector<uint64_t> numbers = LogNumbers(names);
  for (auto number = numbers.rbegin(); number != numbers.rend() && *number >= all.head.first_log; ++number) {
    if (*number == unwritten) continue;
    TUSK_ASSIGN(const std::optional<LogHead> head, ReadHead(files, LogPath(folder, *number)));
    if (!head) continue;
    if (all.paths.empty()) all.head = *head;
    all.paths.push_back(LogPath(folder, *number));
  }
  std::reverse(all.paths.begin(), all.paths.end());
  return all;
}

Result<uint64_t> ReadLog(StreamFiles* files, const std::string& path, const std::function<Status(LogRecord& record)>& take) {
  uint64_t bytes = 0;
  const auto take_records = [&](std::string_view piece) -> Result<size_t> {
    LogReader reader(piece);
    LogRecord record;
    while (reader.Next(&record)) TUSK_TRY(take(record));
    TUSK_TRY(reader.status());
    const size_t used = piece.size() - reader.left();
    bytes += used;
    return used;
  };
  // What is left at the end is a record whose writer died.
  TUSK_TRY(files->ReadPieces(path, take_records).status());
  return bytes;
}

Status ReadCommits(StreamFiles* files, const std::vector<std::string>& paths,
                   const std::function<Status(LogCommit& commit)>& take) {
  const auto take_commit = [&take](LogRecord& record) {
    auto* const commit = std::get_if<LogCommit>(&record);
    return commit == nullptr ? OkStatus() : take(*commit);
  };
  for (const std::string& path : paths) TUSK_TRY(ReadLog(files, path, take_commit).status().WithContext("the log " + path));
  return OkStatus();
}

}  // namespace tusk::stream
