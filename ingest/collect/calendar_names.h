// Recognizes the names of months and weekdays, with which programs label their rotated files.
//
// Thread: pure functions.
#pragma once

#include <string_view>

namespace tusk::collect {

// Returns the number of letters with which the text begins. Every byte beyond ASCII counts as one.
size_t LeadingLetters(std::string_view text);

// Whether the word is such a name in English, German, French, Spanish, Italian, Portuguese or Dutch, or at least three of its first
// letters. The case of ASCII letters does not matter.
bool IsCalendarName(std::string_view word);

}  // namespace tusk::collect
