#include "dfs/s3/store/completion.h"

#include "common/base/try.h"
#include "common/text/base64.h"
#include "common/text/hex.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr uint64_t kMinPartBytes = 5 << 20;
// This leaves room for the attribute's name and the version.
constexpr size_t kMaxRecordBytes = kMaxXattrBytes - 512;

Status InvalidPart(uint64_t number, const std::string& why) {
  return Refuse(Error::kInvalidPart, "part " + std::to_string(number) + " " + why + "; upload it again");
}

Status CheckListedPart(const ListedPart& listed, const Record& stored, const Record& upload) {
  if (stored.etag != listed.etag) return InvalidPart(listed.number, "has another ETag");
  if (upload.algorithm != nullptr && stored.algorithm != upload.algorithm)
    return InvalidPart(listed.number, "lacks its checksum");
  for (const auto& [header, checksum] : listed.checksums) {
    if (stored.algorithm == nullptr || stored.algorithm->header != header || stored.checksum != checksum)
      return InvalidPart(listed.number, "has another checksum");
  }
  return OkStatus();
}

Status AddChecksumsOfParts(const std::vector<std::string>& checksums, const std::vector<uint64_t>& sizes, Record* object) {
  const Algorithm algorithm = object->algorithm->algorithm;
  std::string digests, whole;
  for (size_t i = 0; i < checksums.size(); ++i) {
    TUSK_ASSIGN(const std::string digest, DecodeChecksum(*object->algorithm, checksums[i]));
    digests += digest;
    if (!object->is_composite) whole = CombineCrcs(algorithm, whole, digest, sizes[i]);
  }
  object->checksum = object->is_composite ? text::ToBase64(Digest::Of(algorithm, digests)) + "-" + std::to_string(sizes.size())
                                          : text::ToBase64(whole);
  object->part_checksums = text::ToBase64(digests);
  if (EncodeRecord(*object).size() > kMaxRecordBytes) object->part_checksums.clear();
  return OkStatus();
}

Status CheckStatedObject(const S3Request& request, const Record& object, uint64_t length) {
  const std::string_view size = request.Header("x-amz-mp-object-size"), type = request.Header("x-amz-checksum-type");
  if (!size.empty() && ParseCount(size) != length)
    return Refuse(Error::kInvalidRequest, "the parts have " + std::to_string(length) + " bytes, and not x-amz-mp-object-size");
  if (!type.empty() && object.algorithm != nullptr && type != ChecksumTypeOf(object))
    return Refuse(Error::kInvalidRequest, "the upload was created with another x-amz-checksum-type");
  for (const ChecksumNames& names : Checksums()) {
    const std::string_view stated = request.Header(names.header);
    if (stated.empty()) continue;
    if (&names != object.algorithm)
      return Refuse(Error::kInvalidRequest, "the upload was not created with " + std::string(names.name));
    if (stated != object.checksum && stated != object.checksum.substr(0, object.checksum.find('-')))
      return Refuse(Error::kBadDigest, "the parts together do not have the given " + std::string(names.name));
  }
  return OkStatus();
}

}  // namespace

Result<Record> RecordOfNewUpload(const S3Request& request) {
  Record upload{.key = request.key};
  TUSK_ASSIGN(upload.headers, StoredHeadersOf(request));
  const std::string name(request.Header("x-amz-checksum-algorithm")), type(request.Header("x-amz-checksum-type"));
  if (name.empty() && type.empty()) return upload;
  if (name.empty()) return Refuse(Error::kInvalidRequest, "x-amz-checksum-type needs x-amz-checksum-algorithm");
  upload.algorithm = FindChecksum(name);
  if (upload.algorithm == nullptr) return Unsupported("the checksum algorithm " + name);
  const bool is_only_whole = upload.algorithm->algorithm == Algorithm::kCrc64Nvme;
  upload.is_composite = type.empty() ? !is_only_whole : type == "COMPOSITE";
  if (upload.is_composite ? is_only_whole : !upload.algorithm->is_crc())
    return Refuse(Error::kInvalidRequest, "the checksum type " + type + " cannot be used with " + name);
  return upload;
}

std::string EtagOfParts(const std::vector<ListedPart>& listed) {
  Digest digest(Algorithm::kMd5);
  for (const ListedPart& part : listed) digest.Add(text::FromHex(part.etag).value_or(""));
  return text::ToHex(digest.Finish()) + "-" + std::to_string(listed.size());
}

Result<Record> RecordOfCompletion(const S3Request& request, const Record& upload, const std::vector<ListedPart>& listed,
                                  const StoredParts& stored) {
  std::vector<std::string> checksums;
  std::vector<uint64_t> sizes;
  uint64_t length = 0;
  for (const ListedPart& part : listed) {
    const auto file = stored.find(part.number);
    if (file == stored.end()) return InvalidPart(part.number, "does not exist");
    const Record record = RecordOf(file->second);
    TUSK_TRY(CheckListedPart(part, record, upload));
    checksums.push_back(record.checksum);
    sizes.push_back(file->second.status.length);
    length += sizes.back();
  }
  for (size_t i = 0; i + 1 < sizes.size(); ++i) {
    if (sizes[i] < kMinPartBytes)
      return Refuse(Error::kEntityTooSmall,
                    "part " + std::to_string(listed[i].number) + " has less than 5 MiB, and is not the last");
  }
  Record object{.headers = upload.headers,
                .etag = EtagOfParts(listed),
                .algorithm = upload.algorithm,
                .is_composite = upload.is_composite,
                .upload = std::string(request.Parameter("uploadId")),
                .parts = EncodePartSizes(sizes)};
  if (upload.algorithm != nullptr) {
    if (!upload.is_composite && !upload.algorithm->is_crc())
      return Refuse(Error::kNoSuchUpload, "the upload's record is damaged");
    TUSK_TRY(AddChecksumsOfParts(checksums, sizes, &object));
  }
  TUSK_TRY(CheckStatedObject(request, object, length));
  return object;
}

}  // namespace tusk::dfs::s3gateway
