// How wide a text is on a terminal, and what a terminal shall see of one that has control characters.
//
// Thread: any.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::sql::shell {

struct DisplayLine {
  std::string text;
  size_t width = 0;  // in columns: of Chinese letters and most pictures two, of accents that join a letter none
};

// A line for each of the value's. Tabs become blanks, other control characters "\r" or "\x01", as psql has it.
std::vector<DisplayLine> DisplayLines(std::string_view value);

struct DisplaySize {
  size_t width = 0;    // of the widest line
  bool plain = false;  // one line that can be shown as it is
};
DisplaySize MeasureText(std::string_view value);

// Moves text for the middle of `width` columns.
std::string Centered(const DisplayLine& line, size_t width);

}  // namespace tusk::sql::shell
