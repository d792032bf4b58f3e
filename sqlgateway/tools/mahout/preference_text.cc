#include "sqlgateway/tools/mahout/preference_text.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/learning/schema.h"

namespace tusk::sql::mahout {
namespace {

std::string_view TakeField(std::string_view& line) {
  const auto end = static_cast<size_t>(std::ranges::find_if(line, [](char c) { return c == ',' || c == '\t'; }) - line.begin());
  const std::string_view field = text::TrimSpaces(line.substr(0, end));
  line.remove_prefix(std::min(end + 1, line.size()));
  return field;
}

template <class Number>
bool ParseField(std::string_view field, Number& out) {
  if (field.size() > 1 && field[0] == '+' && field[1] != '-') field.remove_prefix(1);
  const auto parsed = std::from_chars(field.data(), field.data() + field.size(), out);
  return parsed.ec == std::errc() && parsed.ptr == field.data() + field.size() && std::isfinite(out);
}

}  // namespace

Status PreferenceParser::Add(std::string_view bytes, bool last) {
  TUSK_TRY(decoder_.Decode(bytes, last, &pending_));
  std::string_view rest = pending_;
  while (!rest.empty()) {
    if (std::exchange(after_carriage_return_, false) && rest[0] == '\n') rest.remove_prefix(1);
    const auto end =
        static_cast<size_t>(std::ranges::find_if(rest, [](char c) { return c == '\n' || c == '\r'; }) - rest.begin());
    if (end > kMaxLineBytes)
      return InvalidArgument("line " + std::to_string(line_number_) + " is longer than 64 KiB; the file must be text");
    if (end == rest.size() && !last) break;
    TUSK_TRY(ParseLine(rest.substr(0, end)));
    ++line_number_;
    after_carriage_return_ = end < rest.size() && rest[end] == '\r';
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  pending_.erase(0, pending_.size() - rest.size());
  return OkStatus();
}

Status PreferenceParser::ParseLine(std::string_view line) {
  if (text::Trim(line).empty()) return OkStatus();
  const auto refuse = [&](const std::string& expected) {
    return InvalidArgument("line " + std::to_string(line_number_) + " is " + learning::QuoteName(line) + ", but must " +
                           expected);
  };
  std::string_view rest = line;
  Preference preference;
  if (format_ == LineFormat::kId) {
    if (!ParseField(text::Trim(line), preference.user)) return refuse("be one integer");
    preference.item = preference.user;
  } else if (!ParseField(TakeField(rest), preference.user) || !ParseField(TakeField(rest), preference.item)) {
    return refuse("begin with the integer ids of a user and an item, separated by a comma or a tab; remove any header");
  }
  if (format_ == LineFormat::kPairWithValue && !text::Trim(rest, ", \t").empty() &&
      !ParseField(TakeField(rest), preference.value)) {
    return refuse("have a finite number as its third field; --booleanData true ignores that field");
  }
  out_.push_back(preference);
  return OkStatus();
}

}  // namespace tusk::sql::mahout
