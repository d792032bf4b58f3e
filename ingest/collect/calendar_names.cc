#include "ingest/collect/calendar_names.h"

#include <algorithm>

#include "common/text/ascii.h"
#include "common/text/delimited.h"

namespace tusk::collect {

size_t LeadingLetters(std::string_view text) {
  const auto is_letter = [](char c) { return static_cast<unsigned char>(c) >= 0x80 || text::ToLower(c) != text::ToUpper(c); };
  return static_cast<size_t>(std::ranges::find_if_not(text, is_letter) - text.begin());
}

bool IsCalendarName(std::string_view word) {
  constexpr size_t kShortestName = 3;
  constexpr std::string_view kNames =
      "january february march april may june july august september october november december "
      "monday tuesday wednesday thursday friday saturday sunday "
      "januar februar märz mrz mai juni juli oktober dezember montag dienstag mittwoch donnerstag freitag samstag sonntag "
      "janvier février mars avril juin juillet août septembre octobre novembre décembre "
      "lundi mardi mercredi jeudi vendredi samedi dimanche "
      "enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre "
      "lunes martes miércoles jueves viernes sábado domingo "
      "gennaio febbraio aprile maggio giugno luglio settembre ottobre dicembre "
      "lunedì martedì mercoledì giovedì venerdì sabato domenica "
      "janeiro fevereiro março maio junho julho setembro outubro novembro dezembro segunda terça quarta quinta sexta "
      "januari februari maart mrt mei augustus maandag dinsdag woensdag donderdag vrijdag zaterdag zondag";
  const auto begins_with_word = [word](std::string_view name) { return text::StartsWithIgnoreCase(name, word); };
  return word.size() >= kShortestName && std::ranges::any_of(text::Split(kNames, ' '), begins_with_word);
}

}  // namespace tusk::collect
