// Reads the files of a progress log, record by record: a log may be larger than memory.
//
// Errors: kNotFound: a driver has deleted the file meanwhile; those of log_record.h.
// Thread: as the files'.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "mapreduce/datastream/checkpoint/log_record.h"
#include "mapreduce/datastream/checkpoint/stream_files.h"

namespace tusk::stream {

inline std::string LogPath(const std::string& folder, uint64_t number) { return folder + "/log/" + std::to_string(number); }

std::vector<uint64_t> LogNumbers(const std::vector<std::string>& names);  // ascending

// The files of a log that the state rests on, and their newest head.
struct LogFiles {
  LogHead head{};
  std::vector<std::string> paths{};  // in order; empty: there is no state
};
// `unwritten`: the number of one that the caller has just made, so that no DataNode is asked for it; 0: none.
Result<LogFiles> FindLogFiles(StreamFiles* files, const std::string& folder, uint64_t unwritten = 0);

// Answers how many bytes the records have. An error of `take` ends it.
Result<uint64_t> ReadLog(StreamFiles* files, const std::string& path, const std::function<Status(LogRecord& record)>& take);
// The same of several files, and of their commits only.
Status ReadCommits(StreamFiles* files, const std::vector<std::string>& paths,
                   const std::function<Status(LogCommit& commit)>& take);

}  // namespace tusk::stream
