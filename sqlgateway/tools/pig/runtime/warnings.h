// Counts the values that a query could not read as they were, and remembers the first of each kind.
//
// A query may read a file several times, in different splits. Only splits that do not overlap are therefore added up.
// Thread: any. The counts belong to the process, which runs one query at a time.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "mapreduce/client/job_client.h"

namespace tusk::sql::pig {

// A line of an input, counted from the beginning of its split.
struct InputLine {
  std::string path{};
  uint64_t split_offset = 0;
  uint64_t number = 0;
  // It stands for the path in messages, unless it is empty.
  std::string shown_as{};
};
// Returns the split of a whole file, whose lines end as in Hadoop: with LF, CR or both.
mr::InputSplit WholeFileSplit(const std::string& path, uint64_t length);
// Returns "PATH, line N". It reads the file up to the split, unless that is far.
std::string InputLineText(dfs::FileSystem& files, const InputLine& line);

struct Warning {
  // The text that follows the count and the word "value" or "values".
  std::string what{};
  uint64_t count = 0;
  std::string first_value{};
  // Its path is empty if the value came from an expression.
  InputLine first_line{};
  uint64_t split_length = 0;
};

void AddWarning(Warning warning);
// Returns the warnings of this process, and forgets them.
std::vector<Warning> TakeWarnings();
// Returns one warning for each kind. The argument is in the order that TakeWarnings gives.
std::vector<Warning> SumWarnings(const std::vector<Warning>& warnings);

// These carry the warnings of a task to the client.
std::string EncodeWarnings(const std::vector<Warning>& warnings);
void AddEncodedWarnings(std::string_view bytes);

// The job's argument that names the directory in which its tasks leave their warnings.
inline constexpr char kWarningsArgument[] = "warnings";

}  // namespace tusk::sql::pig
