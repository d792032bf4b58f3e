#include "sqlgateway/api/table_position.h"

#include <charconv>
#include <limits>

namespace tusk::sql {
namespace {

constexpr std::string_view kWholeWord = "all ", kAddedWord = "added ";

template <class Number>
bool TakeNumberAndBlank(std::string_view* text, Number* number) {
  const char* const end = text->data() + text->size();
  const auto [behind, error] = std::from_chars(text->data(), end, *number);
  if (error != std::errc() || behind == end || *behind != ' ') return false;
  *text = std::string_view(behind + 1, end);
  return true;
}

}  // namespace

std::string ToText(const TablePosition& position) {
  const RowPlace& place = position.place;
  return std::string(place.whole ? kWholeWord : kAddedWord) + std::to_string(place.version) + " " + std::to_string(place.file) +
         " " + std::to_string(place.row) + " " + position.table_id;
}

Result<TablePosition> ParseTablePosition(std::string_view text) {
  RowPlace place{.whole = text.starts_with(kWholeWord)};
  if (place.whole || text.starts_with(kAddedWord)) {
    std::string_view rest = text.substr(text.find(' ') + 1);
    if (TakeNumberAndBlank(&rest, &place.version) && TakeNumberAndBlank(&rest, &place.file) &&
        TakeNumberAndBlank(&rest, &place.row) && place.version >= 0 && place.version < std::numeric_limits<int64_t>::max())
      return TablePosition{std::string(rest), place};
  }
  return Corruption("the stream's state has no position in a table where it should have one; submit it under another --name");
}

}  // namespace tusk::sql
