#include "dfs/s3/calls/call.h"

#include <algorithm>
#include <memory>
#include <span>

#include "common/base/try.h"
#include "common/http/url.h"
#include "dfs/s3/wire/documents.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

std::string_view AsText(std::span<const std::byte> bytes) { return {reinterpret_cast<const char*>(bytes.data()), bytes.size()}; }

}  // namespace

Result<Bucket> Call::OpenBucket(const std::string& name) const {
  TUSK_ASSIGN(std::string path, paths.PathOf(name));
  return Bucket(files, own_files, name, std::move(path));
}

Status Call::CheckExpectedOwner(const std::string& bucket_name, const std::string& header) const {
  if (!request.headers.contains(header)) return OkStatus();
  TUSK_ASSIGN(const Bucket bucket, OpenBucket(bucket_name));
  TUSK_ASSIGN(const FileStatus directory, bucket.Stat());
  if (directory.owner == request.Header(header)) return OkStatus();
  return Refuse(Error::kAccessDenied, "the bucket " + bucket_name + " does not belong to the user that " + header + " names");
}

// It reads once even without a body, because some clients wait for "100 Continue" all the same.
Result<ContentSums> Call::ReadPayload(Payload payload, const TakeBytes& take) const {
  const std::optional<uint64_t> length = ParseCount(request.Header("content-length"));
  const size_t size = std::clamp<uint64_t>(length.value_or(kPieceBytes), 1, kPieceBytes);
  const auto memory = std::make_unique_for_overwrite<std::byte[]>(size);
  const std::span piece(memory.get(), size);
  for (uint64_t received = 0;;) {
    const Result<size_t> count = exchange.Read(piece);
    if (!count.ok()) return Refuse(Error::kIncompleteBody, count.status().message());
    TUSK_TRY(payload.Add(AsText(piece.first(*count)), take));
    received += *count;
    if (*count == 0 || received == length) return payload.Finish();
  }
}

Result<std::string> Call::ReadDocument(const PayloadOptions& options) const {
  const Status too_large = Refuse(Error::kEntityTooLarge, "the request's XML has more than 4 MiB");
  TUSK_ASSIGN(Payload payload, Payload::Of(request, caller, options));
  if (payload.length().value_or(0) > kMaxDocumentBytes) return too_large;
  std::string xml;
  TUSK_TRY(ReadPayload(std::move(payload), [&](std::string_view bytes) {
    xml.append(bytes);
    return xml.size() > kMaxDocumentBytes ? too_large : OkStatus();
  }));
  return xml;
}

Status ReadContent(const StoredObject& object, ByteRange range, const TakeBytes& take) {
  if (range.length == 0) return OkStatus();
  const size_t size = std::min<uint64_t>(range.length, kPieceBytes);
  const auto memory = std::make_unique_for_overwrite<std::byte[]>(size);
  // A sequential read asks for the following bytes ahead, which a single piece does not need.
  const bool is_sequential = range.length > size;
  if (is_sequential) TUSK_TRY(object.content->Seek(range.offset));
  for (uint64_t done = 0; done < range.length;) {
    const std::span piece(memory.get(), std::min<uint64_t>(size, range.length - done));
    TUSK_ASSIGN(const size_t count,
                is_sequential ? object.content->Read(piece) : object.content->ReadAt(range.offset + done, piece));
    if (count == 0) return Aborted(object.file.status.path + " has become shorter while it was read; read it again");
    TUSK_TRY(take(AsText(piece.first(count))));
    done += count;
  }
  return OkStatus();
}

void AddChecksumHeaders(const Record& record, http::Response* response) {
  if (record.algorithm == nullptr) return;
  response->headers[std::string(record.algorithm->header)] = record.checksum;
  response->headers["x-amz-checksum-type"] = ChecksumTypeOf(record);
}

void AddChecksumElement(const Record& record, XmlWriter* xml) {
  if (record.algorithm != nullptr) xml->Text(record.algorithm->element, record.checksum);
}

Result<KeyEncoding> KeyEncoding::Of(const S3Request& request) {
  const std::string_view type = request.Parameter("encoding-type");
  if (!type.empty() && type != "url") return Refuse(Error::kInvalidArgument, "encoding-type can only be url");
  KeyEncoding encoding;
  encoding.is_url_ = !type.empty();
  return encoding;
}

std::string KeyEncoding::operator()(std::string_view key) const {
  return is_url_ ? http::PercentEncode(key, "/") : std::string(key);
}

}  // namespace tusk::dfs::s3gateway
