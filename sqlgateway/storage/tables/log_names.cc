#include "sqlgateway/storage/tables/log_names.h"

#include <charconv>
#include <cstdio>
#include <vector>

#include "common/base/random.h"
#include "common/text/delimited.h"

namespace tusk::sql::tables {

namespace {

constexpr std::string_view kUnfinishedStart = ".tusk-";

// A number that takes the whole text and exactly so many digits.
template <class Number>
bool ReadDigits(std::string_view text, size_t digits, Number* number) {
  if (text.size() != digits || text.find_first_not_of("0123456789") != text.npos) return false;
  return std::from_chars(text.data(), text.data() + text.size(), *number).ec == std::errc();
}

}  // namespace

LogName ParseLogName(std::string_view name) {
  using Kind = LogName::Kind;
  if (name.starts_with(kUnfinishedStart)) return {.kind = Kind::kUnfinished};
  const std::vector<std::string_view> words = text::Split(name, '.');
  LogName log{};
  if (words.size() < 2 || !ReadDigits(words[0], 20, &log.version)) return {};
  const std::string_view last = words.back();
  if (words.size() == 2) {
    log.kind = last == "json" ? Kind::kCommit : last == "crc" ? Kind::kChecksum : Kind::kOther;
  } else if (words[1] == "checkpoint") {
    if (words.size() == 3 && last == "parquet") log.kind = Kind::kCheckpoint;
    if (words.size() == 4 && last == "parquet") log.kind = Kind::kCheckpoint;  // with a UUID
    if (words.size() == 4 && last == "json") log.kind = Kind::kJsonCheckpoint;
    if (words.size() == 5 && last == "parquet" && ReadDigits(words[2], 10, &log.part) && ReadDigits(words[3], 10, &log.parts) &&
        log.part >= 1 && log.part <= log.parts) {
      log.kind = Kind::kCheckpointPart;
    }
  } else if (words.size() == 4 && words[2] == "compacted" && last == "json") {
    log.kind = Kind::kCompacted;
  }
  return log.kind == Kind::kOther ? LogName{} : log;
}

std::string LogFolder(std::string_view table) { return std::string(table) + "/_delta_log"; }

std::string VersionPrefix(int64_t version) {
  char text[24];
  std::snprintf(text, sizeof text, "%020lld", static_cast<long long>(version));
  return text;
}

std::string CommitName(int64_t version) { return VersionPrefix(version) + ".json"; }
std::string CheckpointName(int64_t version) { return VersionPrefix(version) + ".checkpoint.parquet"; }

std::string UnfinishedName() {
  char text[24];
  std::snprintf(text, sizeof text, "%016llx", static_cast<unsigned long long>(SecureRandom64()));
  return std::string(kUnfinishedStart) + text;
}

}  // namespace tusk::sql::tables
