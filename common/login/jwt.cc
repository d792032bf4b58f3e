#include "common/login/jwt.h"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/param_build.h>

#include <boost/json.hpp>
#include <cmath>

#include "common/login/digests.h"
#include "common/login/login.h"
#include "common/text/base64_url.h"
#include "common/text/json_fields.h"

namespace tusk::login {
namespace {

namespace json = boost::json;

constexpr size_t kMaxJwtBytes = 32 << 10;
constexpr int kMinRsaBits = 2048;
constexpr int64_t kJwtClockSkewSeconds = 60;

template <class T>
auto Owned(T* pointer, void (*release)(T*)) {
  return std::unique_ptr<T, void (*)(T*)>(pointer, release);
}

json::object ObjectOrEmpty(std::string_view text) {
  boost::system::error_code error;
  json::value value = json::parse(text, error);
  return !error && value.is_object() ? std::move(value.get_object()) : json::object();
}

// Every comparison with the result is false if the member is no number.
double NumberMember(const json::object& object, std::string_view name) {
  const json::value* const value = object.if_contains(name);
  return value != nullptr && value->is_number() ? value->to_number<double>() : std::nan("");
}

std::string BytesOrEmpty(std::string_view base64) { return text::FromBase64Url(base64).value_or(""); }
BIGNUM* NewNumber(std::string_view bytes) { return BN_bin2bn(Octets(bytes), static_cast<int>(bytes.size()), nullptr); }

std::shared_ptr<EVP_PKEY> PublicKey(const char* type, OSSL_PARAM_BLD* builder) {
  const auto parameters = Owned(OSSL_PARAM_BLD_to_param(builder), OSSL_PARAM_free);
  const auto context = Owned(EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr), EVP_PKEY_CTX_free);
  EVP_PKEY* key = nullptr;
  if (EVP_PKEY_fromdata_init(context.get()) == 1) EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_PUBLIC_KEY, parameters.get());
  ERR_clear_error();
  return {key, EVP_PKEY_free};
}

JwtKey KeyOfJson(const json::object& given) {
  JwtKey key{text::TextOf(given, "kid"), text::TextOf(given, "alg"), nullptr};
  const auto builder = Owned(OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
  const std::string type = text::TextOf(given, "kty"), curve = text::TextOf(given, "crv");
  if (type == "RSA" && (key.algorithm.empty() || key.algorithm.starts_with("RS"))) {
    const auto modulus = Owned(NewNumber(BytesOrEmpty(text::TextOf(given, "n"))), BN_free);
    const auto exponent = Owned(NewNumber(BytesOrEmpty(text::TextOf(given, "e"))), BN_free);
    OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_N, modulus.get());
    OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_E, exponent.get());
    if (key.algorithm.empty()) key.algorithm = "RS";
    if (BN_num_bits(modulus.get()) >= kMinRsaBits) key.key = PublicKey("RSA", builder.get());
  } else if (type == "EC" && (curve == "P-256" || curve == "P-384" || curve == "P-521")) {
    const std::string point = "\x04" + BytesOrEmpty(text::TextOf(given, "x")) + BytesOrEmpty(text::TextOf(given, "y"));
    OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, curve.c_str(), 0);
    OSSL_PARAM_BLD_push_octet_string(builder.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size());
    key.algorithm = curve == "P-521" ? "ES512" : "ES" + curve.substr(2);
    key.key = PublicKey("EC", builder.get());
  }
  return key;
}

// A JWT has the two numbers of ECDSA side by side, and OpenSSL wants them in DER.
std::string DerSignature(std::string_view numbers) {
  const auto signature = Owned(ECDSA_SIG_new(), ECDSA_SIG_free);
  const size_t half = numbers.size() / 2;
  ECDSA_SIG_set0(signature.get(), NewNumber(numbers.substr(0, half)), NewNumber(numbers.substr(half)));
  std::string der(static_cast<size_t>(std::max(i2d_ECDSA_SIG(signature.get(), nullptr), 0)), '\0');
  unsigned char* out = WritableOctets(der);
  if (!der.empty()) i2d_ECDSA_SIG(signature.get(), &out);
  return der;
}

const EVP_MD* HashOfAlgorithm(const std::string& name) {
  if (name == "RS256" || name == "ES256") return EVP_sha256();
  if (name == "RS384" || name == "ES384") return EVP_sha384();
  return name == "RS512" || name == "ES512" ? EVP_sha512() : nullptr;
}

bool HasSigned(const JwtKey& key, const EVP_MD* hash, std::string_view text, std::string_view signature) {
  const auto context = Owned(EVP_MD_CTX_new(), EVP_MD_CTX_free);
  const bool is_valid = EVP_DigestVerifyInit(context.get(), nullptr, hash, nullptr, key.key.get()) == 1 &&
                        EVP_DigestVerify(context.get(), Octets(signature), signature.size(), Octets(text), text.size()) == 1;
  ERR_clear_error();
  return is_valid;
}

bool HasAudience(const json::object& claims, const std::string& audience) {
  const json::value* const value = claims.if_contains("aud");
  if (value == nullptr || !value->is_array()) return text::TextOf(claims, "aud") == audience;
  return std::count(value->get_array().begin(), value->get_array().end(), json::value(audience.c_str())) > 0;
}

Result<std::string> UserOfClaims(const json::object& claims, const JwtRules& rules, int64_t now_s) {
  if (text::TextOf(claims, "iss") != rules.issuer) return Denied("the JWT's issuer is not " + rules.issuer);
  if (!HasAudience(claims, rules.audience)) return Denied("the JWT's audience is not " + rules.audience);
  const bool is_current = NumberMember(claims, "exp") > static_cast<double>(now_s - kJwtClockSkewSeconds);
  if (!is_current) return Denied("the JWT has expired, or has no expiry; get a new one");
  const bool has_begun = NumberMember(claims, "nbf") <= static_cast<double>(now_s + kJwtClockSkewSeconds);
  if (claims.contains("nbf") && !has_begun) return Denied("the JWT is not valid yet; check the clocks");
  std::string user = text::TextOf(claims, rules.user_claim);
  if (!net::CheckUserName(user).ok() || user.find('/') != user.npos)
    return Denied("the JWT's claim " + rules.user_claim + " is no user's name; see login.jwt_user_claim");
  return user;
}

}  // namespace

Result<std::vector<JwtKey>> ParseJwtKeys(std::string_view text) {
  const json::object set = ObjectOrEmpty(text);
  const json::value* const list = set.if_contains("keys");
  if (list == nullptr || !list->is_array()) return InvalidArgument("it is no JSON object with a list of keys");
  std::vector<JwtKey> keys;
  for (const json::value& given : list->get_array()) {
    const json::object* const object = given.if_object();
    if (object == nullptr || (object->contains("use") && text::TextOf(*object, "use") != "sig")) continue;
    if (JwtKey key = KeyOfJson(*object); key.key != nullptr) keys.push_back(std::move(key));
  }
  return keys;
}

bool LooksLikeJwt(std::string_view text) {
  return std::ranges::count(text, '.') == 2 && BytesOrEmpty(text.substr(0, text.find('.'))).starts_with('{');
}

Result<std::string> VerifyJwt(std::string_view jwt, const std::vector<JwtKey>& keys, const JwtRules& rules, int64_t now_s) {
  if (jwt.size() > kMaxJwtBytes || !LooksLikeJwt(jwt)) return Denied("this is no signed JWT of at most 32 KiB");
  const std::string_view signed_part = jwt.substr(0, jwt.rfind('.'));
  const json::object header = ObjectOrEmpty(BytesOrEmpty(jwt.substr(0, jwt.find('.'))));
  const std::string algorithm = text::TextOf(header, "alg"), key_id = text::TextOf(header, "kid");
  const EVP_MD* const hash = HashOfAlgorithm(algorithm);
  if (hash == nullptr) return Denied("the JWT's algorithm is none of RS256, RS384, RS512, ES256, ES384 and ES512");
  if (header.contains("crit")) return Denied("the JWT has critical extensions, which are not supported");
  std::string signature = BytesOrEmpty(jwt.substr(signed_part.size() + 1));
  if (algorithm.starts_with("ES")) signature = DerSignature(signature);
  const auto has_signed = [&](const JwtKey& key) {
    return (key_id.empty() || key.id == key_id) && algorithm.starts_with(key.algorithm) &&
           HasSigned(key, hash, signed_part, signature);
  };
  if (std::ranges::none_of(keys, has_signed)) return NotFound("the JWT is not signed with a key of " + rules.issuer);
  return UserOfClaims(ObjectOrEmpty(BytesOrEmpty(signed_part.substr(jwt.find('.') + 1))), rules, now_s);
}

}  // namespace tusk::login
