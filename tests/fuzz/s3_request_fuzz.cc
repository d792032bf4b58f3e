// Requests to the S3 gateway: nobody is let in without the secret key, no key leaves its bucket, a body gives the same payload
// however it is cut, and a record that is read is written alike.
#include <glog/logging.h>

#include "common/http/url.h"
#include "common/security/s3_keys.h"
#include "common/text/delimited.h"
#include "dfs/protocol/object_record.h"
#include "dfs/protocol/path.h"
#include "dfs/s3/store/completion.h"
#include "dfs/s3/store/names.h"
#include "dfs/s3/wire/routing.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using namespace dfs::s3gateway;

constexpr int64_t kFuzzedTime = 1369353600;

// The lines are the method, the target, and pairs of a header's name and value.
std::optional<S3Request> RequestOfLines(std::string_view head) {
  const std::vector<std::string_view> lines = text::Split(head, '\n');
  const std::optional<http::Target> target = lines.size() < 2 ? std::nullopt : http::ParseTarget(lines[1]);
  if (!target) return std::nullopt;
  http::Request request{std::string(lines[0]), target->path, target->query, {}, "", "", "", std::string(lines[1])};
  for (size_t i = 2; i + 1 < lines.size(); i += 2) request.headers.emplace(lines[i], lines[i + 1]);
  Result<S3Request> parsed = ParseRequest(request, {"localhost"});
  return parsed.ok() ? std::optional(*std::move(parsed)) : std::nullopt;
}

std::optional<std::string> PayloadInPieces(const S3Request& request, const Caller& caller, std::string_view body, size_t piece) {
  Result<Payload> payload = Payload::Of(request, caller, {});
  std::string taken;
  const TakeBytes take = [&taken](std::string_view bytes) {
    taken.append(bytes);
    return OkStatus();
  };
  for (size_t at = 0; payload.ok() && at < body.size(); at += piece) {
    if (!payload->Add(body.substr(at, piece), take).ok()) return std::nullopt;
  }
  return payload.ok() && payload->Finish().ok() ? std::optional(taken) : std::nullopt;
}

void CheckKeyAndRange(const S3Request& request) {
  if (const Result<std::string> path = PathOfKey("/b", request.key); path.ok()) {
    CHECK(path->starts_with("/b/") && *dfs::NormalizePath(*path) == *path);
    CHECK_EQ(ShownName(path->substr(3)) + (request.key.ends_with('/') ? "/" : ""), request.key);
  }
  if (const auto range = ParseRange(request.Header("range"), 100); range.ok() && *range)
    CHECK((*range)->length > 0 && (*range)->offset < 100 && (*range)->length <= 100 - (*range)->offset);
  static_cast<void>(JudgeRead(request, "", {"etag", kFuzzedTime}));
}

void CheckRecords(const S3Request& request, const std::string& body) {
  if (const Result<Record> upload = RecordOfNewUpload(request); upload.ok()) {
    const Record read = RecordOf({{}, "v", EncodeRecord(*upload) + "v", true});
    CHECK(read.headers == upload->headers && read.key == upload->key && read.algorithm == upload->algorithm);
  }
  const dfs::VersionedFile forged{{}, "v", body, true};
  const Record record = RecordOf(forged);
  if (const auto part = FindPart(record.parts, 100, 2); part && part->range)
    CHECK_LE(part->range->offset + part->range->length, 100u);
  static_cast<void>(RecordOfCompletion(request, record, {{1, record.etag}}, {{1, forged}}));
  const dfs::ObjectRecord parts = dfs::ObjectRecord::Of(body);
  CHECK(dfs::ObjectRecord::Of(parts.Unbound()).fields == parts.fields);
  uint64_t hashed = 0;
  const Result<bool> fits = dfs::HasEtagOf(parts, 100, [&hashed](uint64_t bytes) {
    hashed += bytes;
    return dfs::Md5Sum();
  });
  CHECK(fits.ok() && (hashed == 100 || (hashed == 0 && !*fits)));
}

}  // namespace

std::vector<std::string> Seeds() {
  const std::string signature = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";
  const std::string credential = "TUSK1767225600X616E6E/20130524/us-east-1/s3/aws4_request";
  const Record joined{.etag = "ab-2",
                      .algorithm = FindChecksum("CRC32"),
                      .checksum = "y/Q5Jg==",
                      .upload = "1",
                      .parts = EncodePartSizes({60, 40})};
  return {
      "GET\n/a%20b/10%3A00/?partNumber=1\nhost\nbucket.localhost:9878\nrange\nbytes=1-20\nif-modified-since\n" +
          HttpTime(kFuzzedTime) +
          "\nx-amz-date\n20130524T000000Z\nx-amz-content-sha256\nUNSIGNED-PAYLOAD\nauthorization\nAWS4-HMAC-SHA256 Credential=" +
          credential + ", SignedHeaders=host;x-amz-date, Signature=" + signature + "|" + EncodeRecord(joined) + "v",
      "PUT\n/bucket/key?X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=" + credential +
          "&X-Amz-Date=20130524T000000Z&X-Amz-Expires=60&X-Amz-SignedHeaders=host&x-amz-meta-a=b&X-Amz-Signature=" + signature +
          "|text",
      "POST\n/bucket?delete&AWSAccessKeyId=ann&Expires=1369353660&Signature=abc%3D|<Delete><Quiet>true</Quiet><Object><Key>a</"
      "Key></Object></Delete>",
      "POST\n/bucket/key?uploadId=1\ndate\nFri, 24 May 2013 00:00:00 +0000\nauthorization\nAWS "
      "ann:abc=\nx-amz-checksum-algorithm\nCRC32|<C><Part>"
      "<PartNumber>1</PartNumber><ETag>\"ab\"</ETag><ChecksumCRC32>y/Q5Jg==</ChecksumCRC32></Part></C>",
      "PUT\n/bucket/key\nx-amz-content-sha256\nSTREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER\nx-amz-trailer\nx-amz-checksum-crc32\n"
      "x-amz-decoded-content-length\n9\ncontent-encoding\ngzip,aws-chunked|9;chunk-signature=" +
          signature + "\r\n123456789\r\n0\r\nx-amz-checksum-crc32:y/Q5Jg==\r\nx-amz-trailer-signature:" + signature + "\r\n\r\n"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  const std::string input(reinterpret_cast<const char*>(data), size);
  const size_t bar = input.find('|');
  const std::string body = bar == std::string::npos ? "" : input.substr(bar + 1);
  std::optional<S3Request> request = RequestOfLines(std::string_view(input).substr(0, bar));
  if (!request) return 0;
  S3Request secured = *request;
  const FindAccount with_secret = [](const std::string& key) {
    if (const auto token = tusk::security::ParseS3AccessKey(key)) CHECK(!token->daemon());
    return Account{"ann", "a secret key that no input has"};
  };
  CHECK(!Authenticate(&secured, with_secret, kFuzzedTime).ok());
  const auto caller = Authenticate(
      &*request, [](const std::string&) { return Account{"ann"}; }, kFuzzedTime);
  if (!caller.ok()) return 0;
  static_cast<void>(RouteOf(*request));
  CHECK(PayloadInPieces(*request, *caller, body, 1 + size % 7) == PayloadInPieces(*request, *caller, body, size));
  CheckKeyAndRange(*request);
  CheckRecords(*request, body);
  if (const auto list = ParseDeleteList(body); list.ok()) CHECK(!list->objects.empty() && !list->objects[0].key.empty());
  if (const auto parts = ParsePartList(body); parts.ok()) CHECK(std::ranges::is_sorted(*parts, {}, &ListedPart::number));
  static_cast<void>(CheckBucketConfiguration(body));
  return 0;
}
