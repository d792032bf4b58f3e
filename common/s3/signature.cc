#include "common/s3/signature.h"

#include <glog/logging.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/md5.h>
#include <openssl/sha.h>

#include "common/base/time_text.h"
#include "common/http/url.h"
#include "common/text/base64.h"
#include "common/text/hex.h"

namespace tusk::s3 {
namespace {

const unsigned char* Unsigned(std::string_view bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); }

std::string HexSha256(std::string_view bytes) {
  std::string digest(SHA256_DIGEST_LENGTH, '\0');
  CHECK(SHA256(Unsigned(bytes), bytes.size(), reinterpret_cast<unsigned char*>(digest.data())) != nullptr);
  return text::ToHex(digest);
}

std::string HmacSha256(std::string_view key, std::string_view bytes) {
  std::string digest(SHA256_DIGEST_LENGTH, '\0');
  CHECK(HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), Unsigned(bytes), bytes.size(),
             reinterpret_cast<unsigned char*>(digest.data()), nullptr) != nullptr);
  return digest;
}

}  // namespace

std::optional<std::string> ContentMd5(std::string_view body) {
  std::string digest(MD5_DIGEST_LENGTH, '\0');
  if (EVP_Digest(body.data(), body.size(), reinterpret_cast<unsigned char*>(digest.data()), nullptr, EVP_md5(), nullptr) != 1)
    return std::nullopt;
  return text::ToBase64(digest);
}

SignedRequest Sign(const Account& account, const std::string& bucket, const Request& request, int64_t now_ms) {
  const size_t host_begin = account.endpoint.find("://") + 3;
  const std::string host = (account.is_path_style ? "" : bucket + ".") + account.endpoint.substr(host_begin);
  const std::string path = (account.is_path_style ? "/" + bucket : "") + "/" + http::PercentEncode(request.key, "/");
  std::string query;
  for (const auto& [name, value] : request.query)
    query += (query.empty() ? "" : "&") + name + "=" + http::PercentEncode(value, "");

  const std::string time = TimeText(now_ms, "%Y%m%dT%H%M%SZ", true), day = time.substr(0, 8), payload = HexSha256(request.body);
  Pairs headers = request.headers;
  headers.insert({{"host", host}, {"x-amz-content-sha256", payload}, {"x-amz-date", time}});
  if (!account.session_token.empty()) headers["x-amz-security-token"] = account.session_token;
  std::string names, lines;
  for (const auto& [name, value] : headers) {
    names += (names.empty() ? "" : ";") + name;
    lines += name + ":" + value + "\n";
  }

  const std::string canonical = request.method + "\n" + path + "\n" + query + "\n" + lines + "\n" + names + "\n" + payload;
  const std::string scope = day + "/" + account.region + "/s3/aws4_request";
  std::string key = "AWS4" + account.secret_key;
  for (const char* part : {day.c_str(), account.region.c_str(), "s3", "aws4_request"}) key = HmacSha256(key, part);
  const std::string signature = HmacSha256(key, "AWS4-HMAC-SHA256\n" + time + "\n" + scope + "\n" + HexSha256(canonical));
  headers["authorization"] = "AWS4-HMAC-SHA256 Credential=" + account.access_key + "/" + scope + ", SignedHeaders=" + names +
                             ", Signature=" + text::ToHex(signature);
  return {request.method, account.endpoint.substr(0, host_begin) + host + path + (query.empty() ? "" : "?") + query,
          std::move(headers), request.body};
}

}  // namespace tusk::s3
