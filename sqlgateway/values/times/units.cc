#include "sqlgateway/values/times/units.h"

#include <string>
#include <utility>

#include "common/text/ascii.h"

namespace tusk::sql::times {

std::optional<Unit> UnitNamed(std::string_view name) {
  // PostgreSQL compares only the first ten letters.
  static constexpr std::pair<Unit, std::string_view> kSpellings[] = {
      {Unit::kMicrosecond, " us usec usecs usecond useconds microsecon "},
      {Unit::kMillisecond, " ms msec msecs msecond mseconds millisecon "},
      {Unit::kSecond, " s sec secs second seconds "},
      {Unit::kMinute, " m min mins minute minutes "},
      {Unit::kHour, " h hr hrs hour hours "},
      {Unit::kDay, " d day days "},
      {Unit::kWeek, " w week weeks "},
      {Unit::kMonth, " mon mons month months "},
      {Unit::kQuarter, " qtr quarter "},
      {Unit::kYear, " y yr yrs year years "},
      {Unit::kDecade, " dec decs decade decades "},
      {Unit::kCentury, " c cent century centuries "},
      {Unit::kMillennium, " mil mils millennium millennia "},
      {Unit::kZone, " timezone "},
      {Unit::kZoneHour, " timezone_h "},
      {Unit::kZoneMinute, " timezone_m "},
      {Unit::kEpoch, " epoch "},
      {Unit::kJulian, " j jd julian "},
      {Unit::kDayOfWeek, " dow "},
      {Unit::kIsoDayOfWeek, " isodow "},
      {Unit::kDayOfYear, " doy "},
      {Unit::kIsoYear, " isoyear "}};
  if (name.find(' ') != name.npos) return std::nullopt;
  const std::string word = ' ' + text::ToLower(name.substr(0, 10)) + ' ';
  for (const auto& [unit, spellings] : kSpellings) {
    if (spellings.find(word) != spellings.npos) return unit;
  }
  return std::nullopt;
}

}  // namespace tusk::sql::times
