// Time zone abbreviations, such as PST, and the ways in which a value or AT TIME ZONE can name a zone.
//
// Thread: any.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/times/zone.h"

namespace tusk::sql::times {

struct Abbreviation {
  std::string_view name{};  // in lower case
  int32_t offset_s = 0;
  bool is_daylight = false;
  std::string_view zone{};  // If the meaning has changed over time, this zone's history gives the offset.
};

std::span<const Abbreviation> Abbreviations();
const Abbreviation* FindAbbreviation(std::string_view lower);

// A zone, an abbreviation within a zone, or, without a zone, a fixed offset.
struct ZoneReference {
  static Result<ZoneReference> Of(const Abbreviation& abbreviation);
  // An abbreviation takes precedence over a zone with the same name.
  static Result<ZoneReference> Named(std::string_view name);

  int32_t OffsetAt(int64_t utc_s) const;
  int32_t OffsetOfLocal(int64_t local_s) const;

  ZonePtr zone{};
  std::string_view abbreviation{};
  int32_t offset_s = 0;
};

}  // namespace tusk::sql::times
