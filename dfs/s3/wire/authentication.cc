#include "dfs/s3/wire/authentication.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>
#include <openssl/sha.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "common/base/time_text.h"
#include "common/base/try.h"
#include "common/http/url.h"
#include "common/text/ascii.h"
#include "common/text/base64.h"
#include "common/text/delimited.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr int64_t kMaxSkewSeconds = 15 * 60, kMaxPresignedSeconds = 7 * 24 * 3600;

constexpr std::string_view kSignatureParameters[] = {
    "X-Amz-Algorithm", "X-Amz-Credential", "X-Amz-Date", "X-Amz-Expires", "X-Amz-SignedHeaders",
    "X-Amz-Signature", "AWSAccessKeyId",   "Expires",    "Signature"};
// Version 2 signs only these parameters, and those that begin with "response-".
constexpr std::string_view kSubresources[] = {"acl",     "cors",       "delete",     "lifecycle", "location",
                                              "logging", "partNumber", "policy",     "tagging",   "uploadId",
                                              "uploads", "versionId",  "versioning", "versions",  "website"};

// This is what a request says about its own signature.
struct Claim {
  bool is_version_2 = false, is_presigned = false;
  std::string access_key{}, signature{};
  // These belong to version 4.
  std::string time{}, region{}, scope{}, signed_headers{};
  int64_t signed_s = 0, expires_s = 0;
};

Status MalformedSignature(const std::string& why) { return Refuse(Error::kAuthorizationHeaderMalformed, why); }

Status WrongSignature() {
  return Refuse(Error::kSignatureDoesNotMatch,
                "the signature does not match the request; check the secret key, and that no proxy changes the host or the path");
}

Status ParseCredential(std::string_view credential, Claim* claim) {
  const std::vector<std::string_view> parts = text::Split(credential, '/');
  if (parts.size() != 5 || parts[0].empty()) return MalformedSignature("the credential is not KEY/DATE/REGION/s3/aws4_request");
  claim->access_key = parts[0];
  claim->region = parts[2];
  claim->scope = credential.substr(parts[0].size() + 1);
  return OkStatus();
}

Result<int64_t> TimeOfHeaders(const S3Request& request) {
  const std::string_view time = request.Header(request.headers.contains("x-amz-date") ? "x-amz-date" : "date");
  std::optional<int64_t> seconds = ParseSignatureTime(time);
  if (!seconds) seconds = ParseHttpTime(time);
  if (!seconds) return Refuse(Error::kAccessDenied, "a signed request needs a valid header x-amz-date or Date");
  return *seconds;
}

Result<Claim> ClaimOfHeader(const S3Request& request, std::string_view authorization) {
  const std::string_view scheme = authorization.substr(0, authorization.find(' '));
  const std::string_view rest = authorization.substr(scheme.size());
  if (scheme != "AWS" && scheme != s3::kSignatureAlgorithm)
    return Refuse(Error::kInvalidArgument, "the kind of authorization is not supported; sign with AWS4-HMAC-SHA256");
  Claim claim{.is_version_2 = scheme == "AWS"};
  TUSK_ASSIGN(claim.signed_s, TimeOfHeaders(request));
  if (claim.is_version_2) {
    const std::vector<std::string_view> parts = text::Split(text::Trim(rest), ':');
    if (parts.size() != 2 || parts[0].empty()) return MalformedSignature("the authorization is not AWS KEY:SIGNATURE");
    claim.access_key = parts[0];
    claim.signature = parts[1];
    return claim;
  }
  Fields fields;
  for (const std::string_view field : text::SplitNonEmpty(rest, ", ")) {
    const size_t equals = field.find('=');
    if (equals != field.npos) fields.emplace(field.substr(0, equals), field.substr(equals + 1));
  }
  TUSK_TRY(ParseCredential(FieldOf(fields, "Credential"), &claim));
  claim.signed_headers = FieldOf(fields, "SignedHeaders");
  claim.signature = FieldOf(fields, "Signature");
  claim.time = TimeText(claim.signed_s * 1000, "%Y%m%dT%H%M%SZ", true);
  return claim;
}

Result<Claim> ClaimOfQuery(const S3Request& request) {
  Claim claim{.is_version_2 = request.query.contains("AWSAccessKeyId"), .is_presigned = true};
  if (claim.is_version_2) {
    claim.access_key = request.Parameter("AWSAccessKeyId");
    claim.signature = request.Parameter("Signature");
    claim.expires_s = static_cast<int64_t>(std::min<uint64_t>(ParseCount(request.Parameter("Expires")).value_or(0), INT64_MAX));
    return claim;
  }
  if (request.Parameter("X-Amz-Algorithm") != s3::kSignatureAlgorithm)
    return MalformedSignature("X-Amz-Algorithm is not AWS4-HMAC-SHA256");
  TUSK_TRY(ParseCredential(request.Parameter("X-Amz-Credential"), &claim));
  claim.signed_headers = request.Parameter("X-Amz-SignedHeaders");
  claim.signature = request.Parameter("X-Amz-Signature");
  claim.time = request.Parameter("X-Amz-Date");
  const std::optional<int64_t> signed_s = ParseSignatureTime(claim.time);
  const std::optional<uint64_t> lifetime_s = ParseCount(request.Parameter("X-Amz-Expires"));
  if (!signed_s || !lifetime_s || *lifetime_s > kMaxPresignedSeconds)
    return MalformedSignature("a presigned URL needs X-Amz-Date, and X-Amz-Expires of at most 604800 seconds");
  claim.signed_s = *signed_s;
  claim.expires_s = *signed_s + static_cast<int64_t>(*lifetime_s);
  return claim;
}

Result<Claim> ClaimOf(const S3Request& request) {
  const std::string_view authorization = request.Header("authorization");
  const bool is_presigned =
      std::ranges::any_of(kSignatureParameters, [&](std::string_view name) { return request.query.contains(name); });
  if (is_presigned && !authorization.empty())
    return Refuse(Error::kInvalidArgument, "the request is signed in its header and in its query; use one of them");
  if (is_presigned) return ClaimOfQuery(request);
  return authorization.empty() ? Claim() : ClaimOfHeader(request, authorization);
}

Status CheckTimeOfClaim(const Claim& claim, int64_t now_s) {
  if (claim.is_presigned && now_s > claim.expires_s) return Refuse(Error::kAccessDenied, "the presigned URL has expired");
  const bool is_late = !claim.is_presigned && claim.signed_s < now_s - kMaxSkewSeconds;
  if (!is_late && claim.signed_s <= now_s + kMaxSkewSeconds) return OkStatus();
  return Refuse(Error::kRequestTimeTooSkewed,
                "the request's time differs by more than 15 minutes from the gateway's, " + HttpTime(now_s) + "; set the clock");
}

std::string CanonicalQuery(const Fields& query) {
  Fields encoded;
  for (const auto& [name, value] : query) {
    if (name != "X-Amz-Signature") encoded.emplace(http::PercentEncode(name, ""), http::PercentEncode(value, ""));
  }
  std::string canonical;
  for (const auto& [name, value] : encoded) canonical.append(canonical.empty() ? "" : "&").append(name).append("=").append(value);
  return canonical;
}

Result<s3::Pairs> SignedHeadersOf(const S3Request& request, const Claim& claim) {
  s3::Pairs headers;
  for (const std::string_view name : text::SplitNonEmpty(claim.signed_headers, ";")) {
    const auto [header, is_new] = headers.try_emplace(std::string(name));
    if (!is_new) return MalformedSignature("SignedHeaders names a header twice");
    for (const std::string_view word : text::SplitNonEmpty(request.Header(name), " \t"))
      header->second.append(header->second.empty() ? "" : " ").append(word);
  }
  for (const auto& [name, value] : request.headers) {
    // The payload's hash is signed in a line of its own.
    const bool must_be_signed = name == "host" || (name.starts_with("x-amz-") && name != "x-amz-content-sha256");
    if (must_be_signed && !headers.contains(name)) return Refuse(Error::kAccessDenied, "the header " + name + " is not signed");
  }
  return headers;
}

Result<ChunkSigning> VerifyVersion4(const S3Request& request, const Claim& claim, const std::string& secret_key) {
  s3::Signer signer(secret_key, claim.time, claim.region);
  if (signer.scope() != claim.scope) return MalformedSignature("the credential must end with " + signer.scope());
  TUSK_ASSIGN(const s3::Pairs headers, SignedHeadersOf(request, claim));
  std::string_view payload = request.Header("x-amz-content-sha256");
  if (payload.empty() && !claim.is_presigned) return Refuse(Error::kInvalidRequest, "the header x-amz-content-sha256 is missing");
  if (claim.is_presigned && !headers.contains("x-amz-content-sha256")) payload = request.Parameter("X-Amz-Content-Sha256");
  if (payload.empty()) payload = "UNSIGNED-PAYLOAD";
  const std::string query = CanonicalQuery(request.query);
  // Clients sign either the path that they send, or its canonical encoding.
  for (const std::string& path : {request.raw_path, http::PercentEncode(request.path, "/")}) {
    const std::string hash = s3::HexSha256(s3::CanonicalRequest({request.method, path, query, headers, payload}));
    if (IsSameSignature(claim.signature, signer.Sign(s3::kSignatureAlgorithm, hash)))
      return ChunkSigning{std::move(signer), claim.signature};
  }
  return WrongSignature();
}

std::string SignVersion2(const std::string& secret_key, const std::string& lines) {
  std::string digest(SHA_DIGEST_LENGTH, '\0');
  HMAC(EVP_sha1(), secret_key.data(), static_cast<int>(secret_key.size()), reinterpret_cast<const unsigned char*>(lines.data()),
       lines.size(), reinterpret_cast<unsigned char*>(digest.data()), nullptr);
  return text::ToBase64(digest);
}

// Parameters that stand for headers have become headers by now.
Status VerifyVersion2(const S3Request& request, const Claim& claim, const std::string& secret_key) {
  const std::string time = claim.is_presigned                       ? std::to_string(claim.expires_s)
                           : request.headers.contains("x-amz-date") ? ""
                                                                    : std::string(request.Header("date"));
  std::string lines = request.method + "\n";
  lines.append(request.Header("content-md5")).append("\n").append(request.Header("content-type")).append("\n" + time + "\n");
  for (const auto& [name, value] : request.headers) {
    if (name.starts_with("x-amz-")) lines.append(name).append(":").append(value).append("\n");
  }
  lines.append(request.has_bucket_in_host ? "/" + request.bucket : "").append(request.raw_path);
  std::string subresources;
  for (const auto& [name, value] : request.query) {
    if (name.starts_with("response-") || std::ranges::count(kSubresources, name) > 0)
      subresources.append(subresources.empty() ? "?" : "&").append(name).append(value.empty() ? "" : "=" + value);
  }
  if (IsSameSignature(claim.signature, SignVersion2(secret_key, lines + subresources))) return OkStatus();
  // botocore signs a bucket's path with a final slash that it does not send.
  const bool may_lack_slash = request.key.empty() && !request.raw_path.ends_with('/');
  if (may_lack_slash && IsSameSignature(claim.signature, SignVersion2(secret_key, lines + "/" + subresources))) return OkStatus();
  return WrongSignature();
}

Status MoveParametersToHeaders(S3Request* request) {
  for (const std::string_view name : kSignatureParameters) request->query.erase(std::string(name));
  // JavaScript's SDK presigns an upload with the CRC32 of no bytes, which S3 ignores.
  if (request->Parameter("x-amz-checksum-crc32") == "AAAAAA==") request->query.erase("x-amz-checksum-crc32");
  for (auto parameter = request->query.begin(); parameter != request->query.end();) {
    const std::string name = text::ToLower(parameter->first);
    if (!name.starts_with("x-amz-") && name != "content-type" && name != "content-md5") {
      ++parameter;
      continue;
    }
    const auto header = request->headers.emplace(name, parameter->second).first;
    if (header->second != parameter->second)
      return Refuse(Error::kSignatureDoesNotMatch, "the header " + name + " differs from the URL's parameter of that name");
    parameter = request->query.erase(parameter);
  }
  return OkStatus();
}

}  // namespace

bool IsSameSignature(std::string_view given, std::string_view expected) {
  return given.size() == expected.size() && CRYPTO_memcmp(given.data(), expected.data(), given.size()) == 0;
}

Result<Caller> Authenticate(S3Request* request, const FindAccount& find_account, int64_t now_s) {
  TUSK_ASSIGN(const Claim claim, ClaimOf(*request));
  TUSK_ASSIGN(const Account account, find_account(claim.access_key));
  if (claim.is_presigned || !claim.access_key.empty()) TUSK_TRY(CheckTimeOfClaim(claim, now_s));
  Caller caller{account.user, account.secret_key.has_value()};
  if (account.secret_key && !claim.is_version_2) {
    TUSK_ASSIGN(caller.chunks, VerifyVersion4(*request, claim, *account.secret_key));
  }
  TUSK_TRY(MoveParametersToHeaders(request));
  if (account.secret_key && claim.is_version_2) TUSK_TRY(VerifyVersion2(*request, claim, *account.secret_key));
  if (account.secret_key && request->headers.contains("x-amz-security-token"))
    return Refuse(Error::kInvalidToken, "Tusk's keys have no session token; unset AWS_SESSION_TOKEN");
  return caller;
}

}  // namespace tusk::dfs::s3gateway
