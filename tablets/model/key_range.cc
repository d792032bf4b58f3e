#include "tablets/model/key_range.h"

#include <algorithm>
#include <cstdio>

#include "common/text/hex.h"

namespace tusk::tablets {
namespace {

Result<KeyRange> ToKeyRange(const bt::RowRange& range) {
  const std::string& start = range.has_start_key_open() ? range.start_key_open() : range.start_key_closed();
  const std::string& end = range.has_end_key_closed() ? range.end_key_closed() : range.end_key_open();
  if (!end.empty() && end < start) {
    return InvalidArgument("the row range starts at " + QuoteKey(start) + ", after its end " + QuoteKey(end) +
                           "; give the smaller key first, also for a reversed read");
  }
  return KeyRange{range.has_start_key_open() ? start + '\0' : start,
                  range.has_end_key_closed() && !end.empty() ? end + '\0' : end};
}

}  // namespace

KeyRange KeyRange::Prefix(std::string_view prefix) {
  std::string after(prefix);
  while (!after.empty() && after.back() == '\xff') after.pop_back();
  if (!after.empty()) after.back() = static_cast<char>(static_cast<unsigned char>(after.back()) + 1);
  return {std::string(prefix), std::move(after)};
}

void KeyRange::CopyTo(wire::Range* range) const {
  range->set_start(start);
  range->set_end(end);
}

bool KeyRange::Contains(const KeyRange& other) const {
  return other.start >= start && (end.empty() || (!other.end.empty() && other.end <= end));
}

KeyRange KeyRange::Intersect(const KeyRange& other) const {
  return {std::max(start, other.start), end.empty() || other.end.empty() ? end + other.end : std::min(end, other.end)};
}

Result<std::vector<KeyRange>> ToKeyRanges(const bt::RowSet& rows) {
  if (rows.row_keys().empty() && rows.row_ranges().empty()) return std::vector<KeyRange>(1);
  std::vector<KeyRange> ranges;
  for (const std::string& key : rows.row_keys()) {
    if (key.empty()) return InvalidArgument("a row key to read is empty; row keys have at least one byte");
    ranges.push_back(KeyRange::Row(key));
  }
  for (const bt::RowRange& given : rows.row_ranges()) {
    auto range = ToKeyRange(given);
    if (!range.ok()) return range.status();
    if (!range->empty()) ranges.push_back(std::move(*range));
  }
  std::ranges::sort(ranges, {}, &KeyRange::start);
  std::vector<KeyRange> merged;
  for (KeyRange& range : ranges) {
    if (merged.empty() || !merged.back().Contains(range.start)) {
      merged.push_back(std::move(range));
    } else if (!merged.back().Contains(range)) {
      merged.back().end = std::move(range.end);
    }
  }
  return merged;
}

std::string EscapeBytes(std::string_view bytes) {
  std::string text;
  for (const char c : bytes) {
    if (c >= ' ' && c <= '~' && c != '\\') {
      text += c;
    } else {
      text::AppendUpperHexEscape("\\x", c, &text);
    }
  }
  return text;
}

std::string QuoteKey(std::string_view key) {
  constexpr size_t kShownBytes = 80;
  return "\"" + EscapeBytes(key.substr(0, kShownBytes)) + (key.size() > kShownBytes ? "\"..." : "\"");
}

RangeCursor::RangeCursor(std::vector<KeyRange> ranges, bool reversed)
    : left_(std::make_move_iterator(ranges.begin()), std::make_move_iterator(ranges.end())), reversed_(reversed) {}

std::vector<KeyRange> RangeCursor::Within(const KeyRange& tablet, size_t count) const {
  std::vector<KeyRange> parts;
  for (size_t i = 0; i < std::min(count, left_.size()); ++i) {
    KeyRange part = left_[reversed_ ? left_.size() - 1 - i : i].Intersect(tablet);
    if (part.empty()) break;
    parts.push_back(std::move(part));
  }
  if (reversed_) std::ranges::reverse(parts);
  return parts;
}

void RangeCursor::Pass(const KeyRange& range) {
  if ((reversed_ ? range.start : range.end).empty()) return left_.clear();
  const KeyRange rest = reversed_ ? KeyRange{"", range.start} : KeyRange{range.end, ""};
  while (!left_.empty()) {
    KeyRange& first = reversed_ ? left_.back() : left_.front();
    first = first.Intersect(rest);
    if (!first.empty()) return;
    reversed_ ? left_.pop_back() : left_.pop_front();
  }
}

}  // namespace tusk::tablets
