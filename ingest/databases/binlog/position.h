// Where a subscription is in the binary log. Its text is stored with the tables: "0-1-57 server=1 time=1767225600".
//
// Errors: kInvalidArgument.
// Thread: a value.
#pragma once

#include <optional>

#include "ingest/databases/binlog/gtid.h"

namespace tusk::databases::binlog {

struct LogPosition {
  GtidSet delivered;
  // The rows of an XA transaction are logged when it is prepared. While one waits for its outcome, reading must begin here.
  std::optional<GtidSet> replay_from{};
  // On this server, no file of the log that was begun after this time holds one of the delivered transactions. If one seems to,
  // the log was reset, and its numbers mean other transactions now.
  uint32_t server_id = 0, time_s = 0;

  static Result<LogPosition> Parse(Flavor flavor, std::string_view text);
  std::string ToString() const;

  const GtidSet& start() const { return replay_from ? *replay_from : delivered; }
};

}  // namespace tusk::databases::binlog
