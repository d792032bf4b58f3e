// Global transaction identifiers, which name a place in the binary log that survives restarts and failovers.
//
// MySQL keeps a set of ranges for each server and tag ("3e11fa47-71ca-11e1-9e33-c80aa9429562:1-5:7"). MariaDB keeps the last
// transaction of each replication domain ("0-1-5"), which stands for all with smaller numbers in that domain.
//
// Errors: kInvalidArgument for text, and kCorruption for bytes, that are no set.
// Thread: values.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::databases::binlog {

enum class Flavor { kMariaDb, kMySql };

struct Gtid {
  // For MariaDB this is the domain in decimal. For MySQL it is the 16 bytes of the server's UUID, followed by the tag.
  std::string origin;
  uint64_t number = 0;
  // Only MariaDB has this.
  uint32_t server_id = 0;
};

class GtidSet {
 public:
  explicit GtidSet(Flavor flavor) : flavor_(flavor) {}

  // Reads the form of @@gtid_binlog_pos or @@gtid_executed.
  static Result<GtidSet> Parse(Flavor flavor, std::string_view text);
  std::string ToString() const;

  // Reads the body of the event that opens each file of the log, which lists the transactions of all earlier files.
  static Result<GtidSet> Decode(Flavor flavor, std::string_view bytes);
  // Writes a set of MySQL as COM_BINLOG_DUMP_GTID carries it.
  std::string Encode() const;

  void Add(const Gtid& gtid);
  bool Contains(const Gtid& gtid) const;
  bool Contains(const GtidSet& other) const;

  Flavor flavor() const { return flavor_; }
  bool operator==(const GtidSet&) const = default;

 private:
  struct Origin {
    // Maps the first number of each range to its last. Ranges neither overlap nor touch.
    std::map<uint64_t, uint64_t> ranges;
    uint32_t server_id = 0;

    void Add(uint64_t first, uint64_t last);
    bool Contains(uint64_t first, uint64_t last) const;
    bool operator==(const Origin&) const = default;
  };

  bool ParseMariaDb(std::string_view item);
  bool ParseMySql(std::string_view item);

  Flavor flavor_;
  std::map<std::string, Origin> origins_;
};

// Returns whether the origin of a transaction of MySQL has a UUID, and no tag or a valid one.
bool IsMySqlOrigin(std::string_view origin);

}  // namespace tusk::databases::binlog
