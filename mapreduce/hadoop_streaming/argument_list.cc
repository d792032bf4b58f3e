#include "mapreduce/hadoop_streaming/argument_list.h"

namespace tusk::mr {

void AppendEntry(std::string_view entry, std::string* list) {
  for (const char c : entry) {
    if (c == '\\' || c == '\n') *list += '\\';
    *list += c == '\n' ? 'n' : c;
  }
  *list += '\n';
}

std::vector<std::string> EntriesOf(std::string_view list) {
  std::vector<std::string> entries;
  std::string entry;
  for (size_t i = 0; i < list.size(); ++i) {
    if (list[i] == '\n') {
      entries.push_back(std::move(entry));
      entry.clear();
    } else if (list[i] == '\\' && i + 1 < list.size()) {
      ++i;
      entry += list[i] == 'n' ? '\n' : list[i];
    } else {
      entry += list[i];
    }
  }
  if (!entry.empty()) entries.push_back(std::move(entry));
  return entries;
}

}  // namespace tusk::mr
