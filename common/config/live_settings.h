// Settings that were changed while a daemon ran: taken at once, and again by its next start.
//
// They lie in one file, live.toml, as versions: each has all values that were set then, who set them and when, so that any of the
// last 100 can be had back. They stand above the configuration file, which they would else not be seen behind, and below
// environment and flags, which belong to one start of one process.
//
// Errors:     a file that cannot be read is kInvalidArgument and names the line; a value in it that this program does not take
//             any more is left out with a warning.
// Durability: a change is on disk when it is answered.
// Thread:     any; changes block on the disk.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "common/config/config.h"
#include "common/storage/disk.h"

namespace tusk::config {

struct LiveVersion {
  uint64_t number = 0;
  int64_t time_ms = 0;  // since 1970 UTC
  std::string user;
  std::map<std::string, std::string> values;  // by name
  bool operator==(const LiveVersion&) const = default;
};
std::string ToToml(const std::vector<LiveVersion>& versions);
Result<std::vector<LiveVersion>> ParseLiveVersions(std::string_view toml, const std::string& path);
// "dfs.list_limit = 500", "dfs.balance as configured"
std::vector<std::string> Differences(const LiveVersion& before, const LiveVersion& after);

class LiveSettings {
 public:
  struct Author {
    std::string user;
    int64_t time_ms = 0;
  };
  // `configured`: what the daemon was started with.
  static Result<std::unique_ptr<LiveSettings>> Open(storage::Disk& disk, std::string path, const Config& configured);

  Config Now() const;
  std::vector<LiveVersion> Versions() const;  // the newest last
  uint64_t NewestNumber() const;              // 0: nothing was ever set

  // Nothing as text: as configured again. A change that changes nothing makes no version. kInvalidArgument: unknown, of a wrong
  // type or out of range; kFailedPrecondition: not live, or a flag or the environment stands above.
  Status Set(const std::string& name, const std::optional<std::string>& text, const Author& author);
  // kNotFound: there is no such version (any more). 0: as configured.
  Status RollBack(uint64_t version, const Author& author);

  // For a daemon with standbys: all versions as the text of the file, which is empty if nothing was ever set.
  std::string Text() const;
  // Takes the Text of another daemon. If the file cannot be written, the error says so, and the values are in use nevertheless.
  Status Replace(const std::string& text);

 private:
  LiveSettings(storage::Disk& disk, std::string path, const Config& configured)
      : disk_(disk), path_(std::move(path)), configured_(configured), now_(configured) {}
  Status Store(std::map<std::string, std::string> values, const Author& author);
  void Take();

  storage::Disk& disk_;
  const std::string path_;
  const Config configured_;
  std::mutex changing_;       // held by a change from beginning to end
  mutable std::mutex mutex_;  // of what follows
  std::vector<LiveVersion> versions_;
  Config now_;
};

}  // namespace tusk::config
