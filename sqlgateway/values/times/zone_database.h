// Finds time zones by name in the system's time zone database, which Debian's package tzdata installs.
//
// Thread: any. A zone's file is read once in the life of the process.
#pragma once

#include <string_view>

#include <vector>
#include "common/base/status.h"
#include "sqlgateway/values/times/zone.h"

namespace tusk::sql::times {

// This zone needs no database.
const ZonePtr& Utc();

// Returns the zone with this name, in any letter case, or with this POSIX specification. Returns null if there is none.
ZonePtr FindZone(std::string_view name);

// Returns all zones of the database, in no order.
std::vector<ZonePtr> ListZones();
// Returns 22023 for a name that FindZone does not know.
Status UnknownZone(std::string_view name);

}  // namespace tusk::sql::times
