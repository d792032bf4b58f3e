// The sink behind HttpPost (sinks.h).
//
// Errors: kInvalidArgument: the URL, a header or the CA file cannot be used, or a record is refused and may not be set aside.
// Thread: the driver's.
#pragma once

#include <memory>
#include <string>

#include "mapreduce/datastream/runtime/driver.h"

namespace tusk::stream {

// Returns whether a response says that this record will never be accepted. Statuses that concern the URL, the credentials or the
// server's load would meet every record alike, so their requests are repeated until somebody has fixed the cause.
constexpr bool RefusesRecord(int http_status) {
  for (const int of_all_records : {401, 403, 404, 405, 407, 408, 409, 410, 411, 421, 423, 425, 426, 429, 431}) {
    if (http_status == of_all_records) return false;
  }
  return http_status / 100 == 4;
}

// `stream` is a name that no other stream has.
Result<std::unique_ptr<ExternalSink>> MakeHttpSink(const OutputSpec& spec, const std::string& stream);

}  // namespace tusk::stream
