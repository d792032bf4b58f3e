// Signatures, bodies, ranges and routes. The signed requests are the examples of the Amazon S3 API Reference.
#include <gmock/gmock.h>

#include <cerrno>

#include "common/base/try.h"
#include "common/http/url.h"
#include "common/security/s3_keys.h"
#include "common/text/hex.h"
#include "dfs/s3/wire/conditions.h"
#include "dfs/s3/wire/documents.h"
#include "dfs/s3/wire/errors.h"
#include "dfs/s3/wire/payload.h"
#include "dfs/s3/wire/routing.h"

namespace tusk::dfs::s3gateway {
namespace {

// This is 2013-05-24 00:00:00 UTC.
constexpr int64_t kExampleTime = 1369353600;
const std::string kExampleCredential = "AWS4-HMAC-SHA256 Credential=AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws4_request,";

S3Request RequestTo(const std::string& method, const std::string& target, std::map<std::string, std::string> headers = {}) {
  const http::Target parsed = *http::ParseTarget(target);
  return *ParseRequest({method, parsed.path, parsed.query, std::move(headers), "", "", "", target}, {"s3.amazonaws.com"});
}

Result<Caller> AsExampleUser(S3Request request, int64_t now_s = kExampleTime) {
  return Authenticate(
      &request,
      [](const std::string&) {
        return Account{"ann", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"};
      },
      now_s);
}

template <class Outcome>
std::string_view ErrorName(const Outcome& outcome) {
  return outcome.ok() ? "" : ErrorCodeOf(outcome.status()).name;
}

S3Request ExampleGet() {
  return RequestTo("GET", "/test.txt",
                   {{"host", "examplebucket.s3.amazonaws.com"},
                    {"range", "bytes=0-9"},
                    {"x-amz-content-sha256", "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"},
                    {"x-amz-date", "20130524T000000Z"},
                    {"authorization", kExampleCredential + "SignedHeaders=host;range;x-amz-content-sha256;x-amz-date,Signature=" +
                                          "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41"}});
}

TEST(S3Signature, CoversTheHeadersAndTheTime) {
  S3Request request = ExampleGet();
  EXPECT_EQ(request.bucket + " " + request.key, "examplebucket test.txt");
  EXPECT_EQ(ErrorName(AsExampleUser(request, kExampleTime + 900)), "");
  EXPECT_EQ(ErrorName(AsExampleUser(request, kExampleTime + 901)), "RequestTimeTooSkewed");
  EXPECT_EQ(ErrorName(AsExampleUser(request, kExampleTime - 901)), "RequestTimeTooSkewed");
  request.headers["range"] = "bytes=0-99";
  EXPECT_EQ(ErrorName(AsExampleUser(request)), "SignatureDoesNotMatch");
  request = ExampleGet();
  request.headers["x-amz-copy-source"] = "other/secret";
  EXPECT_EQ(ErrorName(AsExampleUser(request)), "AccessDenied");
}

TEST(S3Signature, OfAPresignedUrlExpires) {
  const std::string target =
      "/test.txt?X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=AKIAIOSFODNN7EXAMPLE%2F20130524%2Fus-east-1%2Fs3%2Faws4_"
      "request"
      "&X-Amz-Date=20130524T000000Z&X-Amz-Expires=86400&X-Amz-SignedHeaders=host"
      "&X-Amz-Signature=aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404";
  const std::map<std::string, std::string> host = {{"host", "examplebucket.s3.amazonaws.com"}};
  EXPECT_EQ(ErrorName(AsExampleUser(RequestTo("GET", target, host), kExampleTime + 86400)), "");
  EXPECT_EQ(ErrorName(AsExampleUser(RequestTo("GET", target, host), kExampleTime + 86401)), "AccessDenied");
  EXPECT_EQ(ErrorName(AsExampleUser(RequestTo("DELETE", target, host))), "SignatureDoesNotMatch");
  EXPECT_EQ(ErrorName(AsExampleUser(RequestTo("GET", target + "&tagging", host))), "SignatureDoesNotMatch");
}

TEST(S3Signature, OfVersion2CoversTheBucket) {
  std::map<std::string, std::string> headers = {{"host", "johnsmith.s3.amazonaws.com"},
                                                {"date", "Tue, 27 Mar 2007 19:36:42 +0000"},
                                                {"authorization", "AWS AKIAIOSFODNN7EXAMPLE:bWq2s1WEIj+Ydj0vQ697zp+IXMU="}};
  EXPECT_EQ(ErrorName(AsExampleUser(RequestTo("GET", "/photos/puppy.jpg", headers), 1175024202)), "");
  headers["host"] = "other.s3.amazonaws.com";
  EXPECT_EQ(ErrorName(AsExampleUser(RequestTo("GET", "/photos/puppy.jpg", headers), 1175024202)), "SignatureDoesNotMatch");
}

Result<std::string> PayloadOfBody(const S3Request& request, const Caller& caller, std::string_view body, size_t piece) {
  TUSK_ASSIGN(Payload payload, Payload::Of(request, caller, {}));
  std::string taken;
  for (size_t at = 0; at < body.size(); at += piece) {
    TUSK_TRY(payload.Add(body.substr(at, piece), [&](std::string_view bytes) {
      taken.append(bytes);
      return OkStatus();
    }));
  }
  TUSK_TRY(payload.Finish());
  return taken;
}

TEST(S3Payload, InSignedChunksIsCheckedWhereverItIsCut) {
  const S3Request request =
      RequestTo("PUT", "/examplebucket/chunkObject.txt",
                {{"host", "s3.amazonaws.com"},
                 {"x-amz-date", "20130524T000000Z"},
                 {"x-amz-storage-class", "REDUCED_REDUNDANCY"},
                 {"x-amz-content-sha256", "STREAMING-AWS4-HMAC-SHA256-PAYLOAD"},
                 {"content-encoding", "aws-chunked"},
                 {"x-amz-decoded-content-length", "66560"},
                 {"content-length", "66824"},
                 {"authorization", kExampleCredential +
                                       "SignedHeaders=content-encoding;content-length;host;x-amz-content-sha256;x-amz-date;"
                                       "x-amz-decoded-content-length;x-amz-storage-class,"
                                       "Signature=4f232c4386841ef735655705268965c44a0e4690baa4adea153f7db9fa80a0a9"}});
  const std::string last = "0;chunk-signature=b6c6ea8a5354eaf15b3cb7646744f4275b71ea724fed81ceb9323e279d449df9\r\n\r\n";
  std::string body = "10000;chunk-signature=ad80c730a21e5b8d04586a2213dd63b9a0e99e0e2307b0ade35a65485a288648\r\n" +
                     std::string(65536, 'a') +
                     "\r\n400;chunk-signature=0055627c9e194cb4542bae2aa5492e3c1575bbb81b612b7d234b86a503ef5497\r\n" +
                     std::string(1024, 'a') + "\r\n" + last;
  const Caller caller = *AsExampleUser(request);
  for (const size_t piece : {1, 7, 100'000}) EXPECT_EQ(*PayloadOfBody(request, caller, body, piece), std::string(66560, 'a'));
  EXPECT_EQ(ErrorName(PayloadOfBody(request, caller, body.substr(0, body.size() - last.size()), 999)), "IncompleteBody");
  body[66000] = 'b';
  EXPECT_EQ(ErrorName(PayloadOfBody(request, caller, body, 999)), "SignatureDoesNotMatch");
}

TEST(S3Payload, NeedsTheTrailerThatItAnnounces) {
  const S3Request request = RequestTo("PUT", "/bucket/key",
                                      {{"x-amz-content-sha256", "STREAMING-UNSIGNED-PAYLOAD-TRAILER"},
                                       {"x-amz-decoded-content-length", "9"},
                                       {"x-amz-trailer", "x-amz-checksum-crc32"}});
  const std::string trailer = "x-amz-checksum-crc32:y/Q5Jg==\r\n\r\n";
  EXPECT_EQ(*PayloadOfBody(request, {"ann"}, "9\r\n123456789\r\n0\r\n" + trailer, 3), "123456789");
  EXPECT_EQ(ErrorName(PayloadOfBody(request, {"ann"}, "9\r\n123456780\r\n0\r\n" + trailer, 3)), "BadDigest");
  EXPECT_EQ(ErrorName(PayloadOfBody(request, {"ann"}, "9\r\n123456789\r\n0\r\n\r\n", 3)), "IncompleteBody");
  EXPECT_EQ(ErrorName(PayloadOfBody(request, {"ann"}, "8\r\n12345678\r\n0\r\n" + trailer, 3)), "IncompleteBody");
}

// The values are the check values of the catalogue of CRC algorithms.
TEST(S3Checksums, AreTheStandardOnesAndCanBeCombined) {
  for (const auto& [algorithm, check] : {std::pair(Algorithm::kCrc32, "cbf43926"), std::pair(Algorithm::kCrc32c, "e3069283"),
                                         std::pair(Algorithm::kCrc64Nvme, "ae8b14860a799888")}) {
    const std::string digits = "123456789";
    EXPECT_EQ(text::ToHex(Digest::Of(algorithm, digits)), check);
    for (size_t cut = 0; cut <= digits.size(); ++cut) {
      const std::string first = Digest::Of(algorithm, digits.substr(0, cut)), second = Digest::Of(algorithm, digits.substr(cut));
      EXPECT_EQ(text::ToHex(CombineCrcs(algorithm, first, second, digits.size() - cut)), check);
    }
  }
}

TEST(S3Ranges, FollowRfc9110) {
  EXPECT_EQ(*ParseRange("bytes=2-4", 10), (ByteRange{2, 3}));
  EXPECT_EQ(*ParseRange("bytes=2-", 10), (ByteRange{2, 8}));
  EXPECT_EQ(*ParseRange("bytes=2-18446744073709551615", 10), (ByteRange{2, 8}));
  EXPECT_EQ(*ParseRange("bytes=-3", 10), (ByteRange{7, 3}));
  EXPECT_EQ(*ParseRange("bytes=-30", 10), (ByteRange{0, 10}));
  for (const char* ignored : {"", "bytes=4-2", "bytes=-", "bytes=0-1,3-4", "lines=1-2", "bytes=a-"})
    EXPECT_EQ(*ParseRange(ignored, 10), std::nullopt) << ignored;
  for (const char* empty : {"bytes=10-", "bytes=-0"}) EXPECT_EQ(ErrorName(ParseRange(empty, 10)), "InvalidRange") << empty;
}

TEST(S3Conditions, OfEtagsOutrankThoseOfTimes) {
  const auto judge = [](std::map<std::string, std::string> headers) {
    return JudgeRead(RequestTo("GET", "/bucket/key", std::move(headers)), "", {"abc", kExampleTime});
  };
  const std::string before = HttpTime(kExampleTime - 1), then = "Fri, 24 May 2013 00:00:00 GMT";
  EXPECT_EQ(judge({{"if-unmodified-since", before}}), Verdict::kFailed);
  EXPECT_EQ(judge({{"if-unmodified-since", before}, {"if-match", "\"x\", \"abc\""}}), Verdict::kProceed);
  EXPECT_EQ(judge({{"if-modified-since", then}}), Verdict::kNotModified);
  EXPECT_EQ(judge({{"if-modified-since", then}, {"if-none-match", "\"x\""}}), Verdict::kProceed);
  EXPECT_EQ(judge({{"if-match", "\"x\""}, {"if-none-match", "\"abc\""}}), Verdict::kFailed);
}

TEST(S3Routes, RefuseWhatTheyWouldIgnore) {
  EXPECT_EQ(RouteOf(RequestTo("PUT", "/bucket/key?x-id=PutObject"))->name, "PutObject");
  EXPECT_EQ(RouteOf(RequestTo("PUT", "/bucket/key?uploadId=1&partNumber=1", {{"x-amz-copy-source", "a/b"}}))->name,
            "UploadPartCopy");
  for (const char* target :
       {"/bucket/key?tagging", "/bucket/key?acl", "/bucket/key?partNumber=1", "/bucket?versioning", "/bucket?policy"})
    EXPECT_EQ(ErrorName(RouteOf(RequestTo("PUT", target))), "NotImplemented") << target;
  for (const char* target : {"/bucket/key?tagging", "/bucket?lifecycle"})
    EXPECT_EQ(ErrorName(RouteOf(RequestTo("DELETE", target))), "NotImplemented");
  for (const char* header :
       {"x-amz-server-side-encryption", "x-amz-acl", "x-amz-tagging", "x-amz-write-offset-bytes", "if-unmodified-since"})
    EXPECT_EQ(ErrorName(RouteOf(RequestTo("PUT", "/bucket/key", {{header, "1"}}))), "NotImplemented") << header;
  EXPECT_EQ(ErrorName(RouteOf(RequestTo("DELETE", "/bucket/key", {{"x-amz-if-match-size", "1"}}))), "NotImplemented");
  EXPECT_EQ(ErrorName(RouteOf(RequestTo("PUT", "/bucket", {{"x-amz-expected-bucket-owner", "ann"}}))), "NotImplemented");
  EXPECT_EQ(ErrorName(RouteOf(RequestTo("DELETE", "/bucket/key?versionId=3"))), "NoSuchVersion");
}

TEST(S3Documents, KeepTheSpacesOfKeysAndRefuseUnknownConditions) {
  EXPECT_EQ(ParseDeleteList("<Delete><Object><Key> a&amp;b </Key></Object></Delete>")->objects.at(0).key, " a&b ");
  EXPECT_EQ(ErrorName(ParseDeleteList("<Delete><Object><Key>a</Key><Size>1</Size></Object></Delete>")), "NotImplemented");
  EXPECT_EQ(ParseDeleteList("<Delete><Object><Key>a</Key><ETag>1</ETag></Object></Delete>")->objects.at(0).etag, "1");
  EXPECT_EQ(ErrorName(ParseDeleteList("<Delete><Object><Key>a</Key></Object>")), "MalformedXML");
  const std::string part = "<Part><PartNumber>1</PartNumber><ETag>a</ETag></Part>";
  EXPECT_EQ(ErrorName(ParsePartList("<List>" + part + part + "</List>")), "InvalidPartOrder");
}

// AWS's SDKs repeat a request after 500 and 503, and not after 400.
TEST(S3Errors, OfAnOverloadedServerAreRepeatedByClients) {
  for (const int error : {EMFILE, ENFILE, ENOMEM, ENOBUFS, EAGAIN, EADDRNOTAVAIL, ECONNREFUSED})
    EXPECT_THAT(ErrorCodeOf(FromErrno(error, "cannot connect")).http_status, ::testing::AnyOf(500, 503)) << error;
}

TEST(S3Keys, NameOneTokenInOneWay) {
  const net::Identity token{"ann", 1767225600};
  EXPECT_EQ(security::S3AccessKeyOf(token), "TUSK1767225600X616E6E");
  EXPECT_EQ(security::ParseS3AccessKey("TUSK1767225600X616E6E"), token);
  for (const char* other : {"TUSK1767225600X616e6e", "TUSK01767225600X616E6E", "TUSK0X", "TUSK1767225600X", "TUSKX61", "ann"})
    EXPECT_EQ(security::ParseS3AccessKey(other), std::nullopt) << other;
}

}  // namespace
}  // namespace tusk::dfs::s3gateway
