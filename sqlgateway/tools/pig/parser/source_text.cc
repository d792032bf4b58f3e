#include "sqlgateway/tools/pig/parser/source_text.h"

#include <algorithm>

namespace tusk::sql::pig {

SourceText::SourceText(const Position& start, std::string_view text) : file_(start.file) { Append(start, text); }

void SourceText::Advance(std::string_view text, Anchor* anchor) {
  for (const char c : text) {
    if (c == '\n') {
      ++anchor->line;
      anchor->column = 1;
    } else if ((static_cast<unsigned char>(c) & 0xC0U) != 0x80) {
      ++anchor->column;
    }
  }
  anchor->offset += text.size();
}

void SourceText::Append(const Position& start, std::string_view text) {
  // Frequent anchors keep the time to find a position constant.
  constexpr size_t kBytesPerAnchor = 64;
  Anchor anchor{text_.size(), start.line, start.column};
  for (size_t at = 0; at <= text.size(); at += kBytesPerAnchor) {
    anchors_.push_back(anchor);
    Advance(text.substr(at, kBytesPerAnchor), &anchor);
  }
  text_ += text;
}

void SourceText::AppendPart(const SourceText& source, size_t begin, size_t end) {
  Append(source.PositionOf(begin), std::string_view(source.text_).substr(begin, end - begin));
}

void SourceText::AppendValue(std::string_view value, const Position& at) {
  anchors_.push_back({text_.size(), at.line, at.column, true});
  text_ += value;
}

Position SourceText::PositionOf(size_t offset) const {
  if (anchors_.empty()) return {file_, 1, 1};
  Anchor anchor = *std::prev(std::ranges::upper_bound(anchors_, offset, {}, &Anchor::offset));
  if (!anchor.is_value) Advance(std::string_view(text_).substr(anchor.offset, offset - anchor.offset), &anchor);
  return {file_, anchor.line, anchor.column};
}

}  // namespace tusk::sql::pig
