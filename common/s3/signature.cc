#include "common/s3/signature.h"

#include <openssl/evp.h>
#include <openssl/md5.h>

#include "common/base/time_text.h"
#include "common/http/url.h"
#include "common/text/base64.h"

namespace tusk::s3 {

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

  const std::string time = TimeText(now_ms, "%Y%m%dT%H%M%SZ", true), payload = HexSha256(request.body);
  Pairs headers = request.headers;
  headers.insert({{"host", host}, {"x-amz-content-sha256", payload}, {"x-amz-date", time}});
  if (!account.session_token.empty()) headers["x-amz-security-token"] = account.session_token;

  const Signer signer(account.secret_key, time, account.region);
  const std::string canonical = CanonicalRequest({request.method, path, query, headers, payload});
  const std::string names = SignedHeaderNames(headers);
  headers["authorization"] = std::string(kSignatureAlgorithm) + " Credential=" + account.access_key + "/" + signer.scope() +
                             ", SignedHeaders=" + names + ", Signature=" + signer.Sign(kSignatureAlgorithm, HexSha256(canonical));
  return {request.method, account.endpoint.substr(0, host_begin) + host + path + (query.empty() ? "" : "?") + query,
          std::move(headers), request.body};
}

}  // namespace tusk::s3
