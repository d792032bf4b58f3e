// A script's text that remembers where each byte stood in its file, also after parameters have been replaced.
//
// Thread: a value.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/tools/pig/syntax.h"

namespace tusk::sql::pig {

class SourceText {
 public:
  explicit SourceText(std::string file) : file_(std::move(file)) {}
  // `text` begins at `start`.
  SourceText(const Position& start, std::string_view text);

  const std::string& text() const { return text_; }
  const std::string& file() const { return file_; }
  // The offset may be the size of the text.
  Position PositionOf(size_t offset) const;

  // Appends the bytes of `source` from `begin` to `end`, with their positions.
  void AppendPart(const SourceText& source, size_t begin, size_t end);
  // Appends bytes that all have the position `at`.
  void AppendValue(std::string_view value, const Position& at);

 private:
  // The positions of the bytes from `offset` to the next anchor are counted from this one, unless they are a value.
  struct Anchor {
    size_t offset = 0;
    uint32_t line = 1, column = 1;
    bool is_value = false;
  };
  static void Advance(std::string_view text, Anchor* anchor);
  void Append(const Position& start, std::string_view text);

  std::string file_;
  std::string text_;
  std::vector<Anchor> anchors_;
};

}  // namespace tusk::sql::pig
