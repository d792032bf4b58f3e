#include "dfs/s3/store/record.h"

#include <algorithm>

#include "common/http/url.h"
#include "common/text/ascii.h"
#include "common/text/base64.h"
#include "common/text/delimited.h"
#include "common/text/hex.h"
#include "dfs/s3/wire/documents.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr std::string_view kRecordFormat = "1\n", kMetadataPrefix = "x-amz-meta-";
constexpr std::string_view kContentHeaders[] = {"cache-control",    "content-disposition", "content-encoding",
                                                "content-language", "content-type",        "expires"};
// The first two are S3's limits. With the third and a key, they fit into an attribute.
constexpr size_t kMaxMetadataBytes = 2048, kMaxStoredHeaderBytes = 8192, kMaxPartSizesBytes = 4096;
constexpr std::string_view kEtagOfNothing = "d41d8cd98f00b204e9800998ecf8427e";

bool IsStoredHeader(std::string_view name) {
  return name.starts_with(kMetadataPrefix) || std::ranges::count(kContentHeaders, name) > 0;
}

bool HasControlCharacter(std::string_view text) {
  return std::ranges::any_of(text, [](unsigned char c) { return c < ' ' && c != '\t'; });
}

std::string WithoutChunkEncoding(std::string_view encodings) {
  std::vector<std::string> kept;
  for (const std::string_view encoding : text::SplitNonEmpty(encodings, ",")) {
    if (!text::EqualsIgnoreCase(text::Trim(encoding), "aws-chunked")) kept.emplace_back(encoding);
  }
  return std::string(text::Trim(text::Join(kept, ",")));
}

void SetRecordField(std::string_view name, std::string_view value, bool is_current, Record* record) {
  if (IsStoredHeader(name) && (is_current || !name.starts_with(kMetadataPrefix))) record->headers.emplace(name, value);
  if (!is_current) return;
  if (name == "etag" && value.find_first_not_of("0123456789abcdef-") == value.npos) record->etag = value;
  if (name == "algorithm") record->algorithm = FindChecksum(value);
  if (name == "composite") record->is_composite = true;
  if (name == "checksum") record->checksum = value;
  if (name == "upload") record->upload = value;
  if (name == "parts") record->parts = value;
  if (name == "part_checksums") record->part_checksums = value;
  if (name == "key") record->key = http::PercentDecode(value, false).value_or("");
  if (name == "implied") record->is_implied = true;
  if (name == "kept") record->is_kept = true;
}

}  // namespace

Result<Fields> StoredHeadersOf(const S3Request& request) {
  Fields headers;
  size_t metadata_bytes = 0, bytes = 0;
  for (const auto& [name, value] : request.headers) {
    if (!IsStoredHeader(name)) continue;
    if (HasControlCharacter(name + value) || name.find_first_of(": \t") != name.npos)
      return Refuse(Error::kInvalidArgument, "the name or the value of a header has a character that HTTP does not allow");
    const bool is_metadata = name.starts_with(kMetadataPrefix);
    const std::string stored = name == "content-encoding" ? WithoutChunkEncoding(value) : value;
    if (is_metadata || !stored.empty()) headers.emplace(name, stored);
    if (is_metadata) metadata_bytes += name.size() - kMetadataPrefix.size() + value.size();
    bytes += name.size() + value.size() + 2;
  }
  if (metadata_bytes > kMaxMetadataBytes || bytes > kMaxStoredHeaderBytes)
    return Refuse(Error::kMetadataTooLarge, "an object can have 2 KiB of metadata, and 8 KiB of headers in all");
  return headers;
}

Record RecordOfContent(Fields headers, const ContentSums& sums) {
  return {.headers = std::move(headers),
          .etag = text::ToHex(sums.md5),
          .algorithm = sums.algorithm,
          .checksum = text::ToBase64(sums.checksum)};
}

std::string_view ChecksumTypeOf(const Record& record) { return record.is_composite ? "COMPOSITE" : "FULL_OBJECT"; }

std::string EncodeRecord(const Record& record) {
  std::string lines(kRecordFormat);
  const auto add = [&lines](std::string_view name, std::string_view value) {
    lines.append(name).append(" ").append(value).append("\n");
  };
  const std::pair<std::string_view, std::string> own_fields[] = {
      {"etag", record.etag},
      {"algorithm", std::string(record.algorithm == nullptr ? "" : record.algorithm->name)},
      {"composite", record.is_composite ? "1" : ""},
      {"checksum", record.checksum},
      {"upload", record.upload},
      {"parts", record.parts},
      {"part_checksums", record.part_checksums},
      {"key", http::PercentEncode(record.key, "/")},
      {"implied", record.is_implied ? "1" : ""},
      {"kept", record.is_kept ? "1" : ""}};
  for (const auto& [name, value] : own_fields) {
    if (!value.empty()) add(name, value);
  }
  for (const auto& [name, value] : record.headers) add(name, value);
  return lines;
}

AttributeChange WriteRecord(const std::string& path, const Record& record) {
  return {.kind = AttributeChange::Kind::kVersionXattr, .path = path, .xattr = {std::string(kRecordXattr), EncodeRecord(record)}};
}

Record RecordOf(const VersionedFile& file) {
  Record record;
  const FileStatus& status = file.status;
  if (file.xattr.starts_with(kRecordFormat)) {
    const std::vector<std::string_view> lines = text::Split(file.xattr, '\n');
    const bool is_unchanged = lines.back() == file.version && !status.under_construction;
    for (size_t i = 1; i + 1 < lines.size(); ++i) {
      const size_t space = lines[i].find(' ');
      if (space == std::string_view::npos) continue;
      SetRecordField(lines[i].substr(0, space), lines[i].substr(space + 1), is_unchanged || status.is_directory, &record);
    }
    // Somebody who changes the permissions or the quota of a directory wants to keep it.
    if (status.is_directory && !is_unchanged) {
      record.is_implied = false;
      record.is_kept = true;
    }
  }
  if (record.etag.empty() && !status.is_directory) {
    const std::string identity = std::to_string(status.inode.value()) + " " + std::to_string(status.length) + " " + file.version;
    record.etag = text::ToHex(Digest::Of(Algorithm::kMd5, identity)) + "-1";
  }
  if (record.etag.empty() && status.children == 0 && !record.is_only_prefix()) record.etag = kEtagOfNothing;
  return record;
}

bool IsObject(const VersionedFile& file, const Record& record) { return file.status.symlink.empty() && !record.etag.empty(); }

std::vector<std::string> PartChecksumsOf(const Record& record) {
  std::vector<std::string> checksums;
  if (record.algorithm == nullptr) return checksums;
  const std::string digests = text::FromBase64(record.part_checksums).value_or("");
  const size_t bytes = record.algorithm->bytes;
  for (size_t at = 0; at + bytes <= digests.size(); at += bytes) checksums.push_back(text::ToBase64(digests.substr(at, bytes)));
  return checksums;
}

std::string EncodePartSizes(const std::vector<uint64_t>& sizes) {
  std::string runs;
  for (auto run = sizes.begin(); run != sizes.end();) {
    const auto end = std::find_if(run, sizes.end(), [&](uint64_t size) { return size != *run; });
    runs.append(runs.empty() ? "" : " ").append(std::to_string(*run) + "*" + std::to_string(end - run));
    run = end;
  }
  return runs.size() > kMaxPartSizesBytes ? "" : runs;
}

std::optional<PartOfObject> FindPart(std::string_view sizes, uint64_t length, uint64_t number) {
  PartOfObject found;
  uint64_t offset = 0;
  for (const std::string_view run : text::SplitNonEmpty(sizes, " ")) {
    const size_t star = run.find('*');
    const std::optional<uint64_t> size = ParseCount(run.substr(0, star)), count = ParseCount(run.substr(star + 1));
    if (!size || !count || *count == 0 || *count > kMaxParts || *size > (length - offset) / *count) return std::nullopt;
    if (number > found.parts && number <= found.parts + *count)
      found.range = ByteRange{offset + (number - found.parts - 1) * *size, *size};
    found.parts += *count;
    offset += *size * *count;
  }
  return offset == length && found.parts > 0 ? std::optional(found) : std::nullopt;
}

}  // namespace tusk::dfs::s3gateway
