#include "dfs/protocol/object_record.h"

#include <charconv>
#include <optional>
#include <span>
#include <vector>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/hex.h"

namespace tusk::dfs {
namespace {

constexpr std::string_view kObjectRecordFormat = "1\n";
// This is S3's limit.
constexpr uint64_t kMaxPartsOfObject = 10'000;

std::string_view LengthInVersion(std::string_view version) { return version.substr(0, version.find('.')); }

// Of two lines with one name, the gateway takes the last.
std::string_view FieldOfRecord(const ObjectRecord& record, const std::string& name) {
  const std::string start = "\n" + name + " ";
  const size_t at = record.fields.rfind(start);
  if (at == std::string_view::npos) return {};
  const std::string_view rest = record.fields.substr(at + start.size());
  return rest.substr(0, rest.find('\n'));
}

std::optional<uint64_t> NumberInRecord(std::string_view digits) {
  uint64_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return error == std::errc() && end == digits.data() + digits.size() ? std::optional(number) : std::nullopt;
}

// Returns no sizes unless they add up to the length.
std::vector<uint64_t> PartSizesOfRecord(const ObjectRecord& record, uint64_t length) {
  std::vector<uint64_t> sizes;
  for (const std::string_view run : text::SplitNonEmpty(FieldOfRecord(record, "parts"), " ")) {
    const size_t star = run.find('*');
    if (star == std::string_view::npos) return {};
    const std::optional<uint64_t> size = NumberInRecord(run.substr(0, star));
    const uint64_t count = NumberInRecord(run.substr(star + 1)).value_or(0);
    if (!size || count == 0 || count > kMaxPartsOfObject - sizes.size() || *size > length / count) return {};
    sizes.insert(sizes.end(), count, *size);
    length -= *size * count;
  }
  return length == 0 ? sizes : std::vector<uint64_t>();
}

std::string EtagOfMd5(const Md5Sum& sum) { return text::ToHex({reinterpret_cast<const char*>(sum.data()), sum.size()}); }

}  // namespace

// No two blocks have the same id, and each append or cut within a block raises its generation.
std::string FileVersion(uint64_t length, const Block& last) {
  if (last.id == BlockId()) return std::to_string(length);
  return std::to_string(length) + '.' + std::to_string(last.id.value()) + '.' + std::to_string(last.generation.value());
}

ObjectRecord ObjectRecord::Of(std::string_view text) {
  const size_t end = text.starts_with(kObjectRecordFormat) ? text.rfind('\n') + 1 : text.size();
  return {text.substr(0, end), text.substr(end)};
}

bool ObjectRecord::DescribesLength(uint64_t length) const { return LengthInVersion(version) == std::to_string(length); }

std::string ObjectRecord::Unbound() const {
  const std::string_view length = LengthInVersion(version);
  return std::string(fields).append(length).append(length == version ? "" : ".0.0");
}

Result<bool> HasEtagOf(const ObjectRecord& record, uint64_t length, const HashNextBytes& hash_next) {
  const std::string_view etag = FieldOfRecord(record, "etag");
  if (etag.empty()) return false;
  if (etag.find('-') == std::string_view::npos) {
    TUSK_ASSIGN(const Md5Sum whole, hash_next(length));
    return etag == EtagOfMd5(whole);
  }
  const std::vector<uint64_t> sizes = PartSizesOfRecord(record, length);
  if (sizes.empty()) return false;
  Md5 of_parts;
  for (const uint64_t size : sizes) {
    TUSK_ASSIGN(const Md5Sum part, hash_next(size));
    of_parts.Add(part);
  }
  TUSK_ASSIGN(const Md5Sum sum, of_parts.Finish());
  return etag == EtagOfMd5(sum) + "-" + std::to_string(sizes.size());
}

}  // namespace tusk::dfs
