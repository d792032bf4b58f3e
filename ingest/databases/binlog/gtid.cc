#include "ingest/databases/binlog/gtid.h"

#include <algorithm>
#include <charconv>
#include <limits>
#include <optional>

#include "common/text/ascii.h"
#include "common/text/hex.h"
#include "ingest/databases/binlog/cursor.h"

namespace tusk::databases::binlog {
namespace {

constexpr size_t kUuidBytes = 16, kMaxTagBytes = 32;
constexpr uint64_t kMaxMySqlNumber = std::numeric_limits<int64_t>::max();

// Removes and returns the text before the first separator.
std::string_view TakeUntil(std::string_view& rest, char separator) {
  const std::string_view part = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(part.size() + 1, rest.size()));
  return part;
}

template <class Number>
std::optional<Number> ParseWhole(std::string_view digits) {
  Number number = 0;
  const auto [end, error] = std::from_chars(digits.begin(), digits.end(), number);
  return error == std::errc() && end == digits.end() ? std::optional(number) : std::nullopt;
}

}  // namespace

bool IsMySqlOrigin(std::string_view origin) {
  if (origin.size() < kUuidBytes || origin.size() > kUuidBytes + kMaxTagBytes) return false;
  const std::string_view tag = origin.substr(kUuidBytes);
  return tag.empty() || (!text::IsDigit(tag[0]) && tag.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") == tag.npos);
}

void GtidSet::Origin::Add(uint64_t first, uint64_t last) {
  auto range = ranges.upper_bound(first);
  if (range != ranges.begin() && std::prev(range)->second + 1 >= first) {
    --range;
    range->second = std::max(range->second, last);
  } else {
    range = ranges.emplace_hint(range, first, last);
  }
  for (auto next = std::next(range); next != ranges.end() && next->first <= range->second + 1; next = ranges.erase(next))
    range->second = std::max(range->second, next->second);
}

bool GtidSet::Origin::Contains(uint64_t first, uint64_t last) const {
  const auto after = ranges.upper_bound(first);
  return after != ranges.begin() && std::prev(after)->second >= last;
}

void GtidSet::Add(const Gtid& gtid) {
  Origin& origin = origins_[gtid.origin];
  if (flavor_ == Flavor::kMySql) return origin.Add(gtid.number, gtid.number);
  origin.ranges[0] = gtid.number;
  origin.server_id = gtid.server_id;
}

bool GtidSet::Contains(const Gtid& gtid) const {
  const auto origin = origins_.find(gtid.origin);
  return origin != origins_.end() && origin->second.Contains(gtid.number, gtid.number);
}

bool GtidSet::Contains(const GtidSet& other) const {
  return std::ranges::all_of(other.origins_, [&](const auto& theirs) {
    const auto ours = origins_.find(theirs.first);
    return ours != origins_.end() && std::ranges::all_of(theirs.second.ranges, [&](const auto& range) {
             return ours->second.Contains(range.first, range.second);
           });
  });
}

bool GtidSet::ParseMariaDb(std::string_view item) {
  const auto domain = ParseWhole<uint32_t>(TakeUntil(item, '-'));
  const auto server_id = ParseWhole<uint32_t>(TakeUntil(item, '-'));
  const auto number = ParseWhole<uint64_t>(item);
  if (!domain || !server_id || !number) return false;
  Add({.origin = std::to_string(*domain), .number = *number, .server_id = *server_id});
  return true;
}

bool GtidSet::ParseMySql(std::string_view item) {
  std::string digits(TakeUntil(item, ':'));
  std::erase(digits, '-');
  if (digits.size() != 2 * kUuidBytes || item.empty()) return false;
  std::string origin = text::FromHex(digits).value_or("");
  if (origin.empty()) return false;
  while (!item.empty()) {
    std::string_view part = TakeUntil(item, ':');
    if (part.empty()) return false;
    if (!text::IsDigit(part[0])) {
      origin.replace(kUuidBytes, origin.npos, part);
      if (!IsMySqlOrigin(origin)) return false;
      continue;
    }
    const auto first = ParseWhole<uint64_t>(TakeUntil(part, '-'));
    const auto last = part.empty() ? first : ParseWhole<uint64_t>(part);
    if (!first || !last || *first > *last || *last >= kMaxMySqlNumber) return false;
    origins_[origin].Add(*first, *last);
  }
  return true;
}

Result<GtidSet> GtidSet::Parse(Flavor flavor, std::string_view text) {
  GtidSet set(flavor);
  while (!text.empty()) {
    const std::string_view item = text::Trim(TakeUntil(text, ','));
    if (!(flavor == Flavor::kMariaDb ? set.ParseMariaDb(item) : set.ParseMySql(item)))
      return InvalidArgument("\"" + std::string(item) + "\" is no GTID of " + (flavor == Flavor::kMariaDb ? "MariaDB" : "MySQL"));
  }
  return set;
}

std::string GtidSet::ToString() const {
  std::string out;
  for (const auto& [name, origin] : origins_) {
    if (!out.empty()) out += ',';
    if (flavor_ == Flavor::kMariaDb) {
      out += name + "-" + std::to_string(origin.server_id) + "-" + std::to_string(origin.ranges.at(0));
      continue;
    }
    out += text::UuidText(name.substr(0, kUuidBytes));
    if (name.size() > kUuidBytes) out += ":" + name.substr(kUuidBytes);
    for (const auto& [first, last] : origin.ranges)
      out += ":" + std::to_string(first) + (last == first ? "" : "-" + std::to_string(last));
  }
  return out;
}

// With tags, which MySQL has from 8.3 on, the count of origins stands between two bytes of 1, and each UUID is followed by a tag.
std::string GtidSet::Encode() const {
  const bool tagged = std::ranges::any_of(origins_, [](const auto& origin) { return origin.first.size() > kUuidBytes; });
  std::string out;
  AppendLittle(tagged ? uint64_t{1} << 56 | origins_.size() << 8 | 1 : origins_.size(), 8, &out);
  for (const auto& [name, origin] : origins_) {
    out += name.substr(0, kUuidBytes);
    if (tagged) out += static_cast<char>(2 * (name.size() - kUuidBytes)) + name.substr(kUuidBytes);
    AppendLittle(origin.ranges.size(), 8, &out);
    for (const auto& [first, last] : origin.ranges) {
      AppendLittle(first, 8, &out);
      AppendLittle(last + 1, 8, &out);
    }
  }
  return out;
}

Result<GtidSet> GtidSet::Decode(Flavor flavor, std::string_view bytes) {
  const auto damaged = [] { return Corruption("a list of GTIDs in the binary log is damaged"); };
  GtidSet set(flavor);
  Cursor in(bytes);
  if (flavor == Flavor::kMariaDb) {
    // A domain is listed once for each server that wrote to it, and its latest transaction comes last.
    for (uint64_t count = in.Little(4) & 0x0FFFFFFF; count > 0 && in.ok(); --count) {
      const uint64_t domain = in.Little(4), server_id = in.Little(4);
      set.Add({.origin = std::to_string(domain), .number = in.Little(8), .server_id = static_cast<uint32_t>(server_id)});
    }
    return in.ok() ? Result<GtidSet>(std::move(set)) : damaged();
  }
  const uint64_t header = in.Little(8);
  const bool tagged = header >> 56 == 1;
  for (uint64_t count = tagged ? header << 8 >> 16 : header; count > 0; --count) {
    std::string origin(in.Bytes(kUuidBytes));
    if (tagged) origin += in.Bytes(in.Byte() / 2);
    if (!IsMySqlOrigin(origin)) return damaged();
    for (uint64_t ranges = in.Little(8); ranges > 0; --ranges) {
      const uint64_t first = in.Little(8), end = in.Little(8);
      if (first >= end || end > kMaxMySqlNumber) return damaged();
      set.origins_[origin].Add(first, end - 1);
    }
  }
  return in.ok() ? Result<GtidSet>(std::move(set)) : damaged();
}

}  // namespace tusk::databases::binlog
