// Joining and splitting lists that have no quotes or escapes. The parts that a split returns point into its argument.
// Everything here is inline, so a library need not link common_text for it.
//
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::text {

// An empty part gets its separator like any other.
inline std::string Join(const std::vector<std::string>& parts, std::string_view separator = ", ") {
  std::string list;
  for (size_t i = 0; i < parts.size(); ++i) {
    if (i > 0) list += separator;
    list += parts[i];
  }
  return list;
}

// Returns one more part than there are separators, so an empty list has one empty part.
inline std::vector<std::string_view> Split(std::string_view list, char separator) {
  std::vector<std::string_view> parts;
  parts.reserve(16);  // Rows of changes are split here, and most then need one allocation.
  for (size_t end = list.find(separator); end != list.npos; end = list.find(separator)) {
    parts.push_back(list.substr(0, end));
    list.remove_prefix(end + 1);
  }
  parts.push_back(list);
  return parts;
}

// Like Split, but without an empty last part, as std::getline reads lines.
inline std::vector<std::string_view> SplitTerminated(std::string_view list, char terminator) {
  std::vector<std::string_view> parts = Split(list, terminator);
  if (parts.back().empty()) parts.pop_back();
  return parts;
}

// Splits at each of the characters in `separators`, and leaves out empty parts.
inline std::vector<std::string_view> SplitNonEmpty(std::string_view list, std::string_view separators) {
  std::vector<std::string_view> parts;
  for (size_t begin = 0; begin < list.size();) {
    const size_t end = std::min(list.find_first_of(separators, begin), list.size());
    if (end > begin) parts.push_back(list.substr(begin, end - begin));
    begin = end + 1;
  }
  return parts;
}

}  // namespace tusk::text
