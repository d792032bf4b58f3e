// Outputs of streams as sets of lines, whose order depends on how the work was shared.
//
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <set>
#include <sstream>
#include <string>
#include <vector>

namespace tusk::stream {

inline std::string SortedLines(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  std::sort(lines.begin(), lines.end());
  std::string all;
  for (const std::string& line : lines) all += line + "\n";
  return all;
}

// Those that are there more than once, or some of them.
inline std::string LinesTwiceIn(const std::string& text) {
  std::set<std::string> lines;
  std::istringstream in(text);
  std::string twice;
  for (std::string line; std::getline(in, line) && twice.size() < 200;) {
    if (!lines.insert(line).second) twice += " " + line;
  }
  return twice;
}

}  // namespace tusk::stream
