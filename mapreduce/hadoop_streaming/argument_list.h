// Lists in a job's arguments, which are texts: a line for each entry, with \n for its line ends and \\ for its backslashes.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tusk::mr {

void AppendEntry(std::string_view entry, std::string* list);
std::vector<std::string> EntriesOf(std::string_view list);

}  // namespace tusk::mr
