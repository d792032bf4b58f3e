#include "common/login/delegation_token.h"

#include "common/login/digests.h"
#include "common/net/cancelled_token.h"
#include "common/seqfile/writable.h"
#include "common/text/base64_url.h"
#include "common/text/hex.h"

namespace tusk::login {
namespace {

constexpr size_t kMaxIdentifierBytes = 1024;
constexpr std::string_view kTokenFileHead("HDTS\0", 5);
constexpr const char* kDelegationPurpose = "tusk delegation 1 ";

// Reads Hadoop's Writables. After a failure it returns empty values.
struct WritableReader {
  int64_t Number() {
    const auto number = seqfile::TakeVariable(rest);
    ok = ok && number.has_value();
    return number.value_or(0);
  }
  std::string Text() {
    const auto size = static_cast<uint64_t>(Number());
    ok = ok && size <= rest.size();
    std::string text(rest.substr(0, ok ? size : 0));
    rest.remove_prefix(text.size());
    return text;
  }
  HadoopToken Token() { return {Text(), Text(), Text(), Text()}; }

  std::string_view rest;
  bool ok = true;
};

void AppendTexts(std::initializer_list<std::string_view> texts, std::string* out) {
  for (const std::string_view text : texts) {
    seqfile::AppendVariable(std::ssize(text), out);
    out->append(text);
  }
}

net::Identity ParentOf(const DelegationId& id) {
  net::Identity parent{id.owner, id.latest_ms};
  if (!net::IsJobToken(parent)) parent.expires_s /= 1000;
  return parent;
}

}  // namespace

DelegationId NewDelegationId(const Login& login, std::string renewer, int64_t now_s, uint64_t random) {
  const auto expiry = static_cast<uint64_t>(login.token.expires_s);
  return {.owner = login.token.user,
          .renewer = std::move(renewer),
          .real_user = login.real_user,
          .issued_ms = now_s * 1000,
          .latest_ms = static_cast<int64_t>(net::IsJobToken(login.token) ? expiry : expiry * 1000),
          .sequence = static_cast<int32_t>(random & INT32_MAX),
          .key_id = static_cast<int32_t>(random >> 33)};
}

std::string Encode(const DelegationId& id) {
  std::string bytes(1, '\0');
  AppendTexts({id.owner, id.renewer, id.real_user}, &bytes);
  for (const int64_t number : {id.issued_ms, id.latest_ms, int64_t{id.sequence}, int64_t{id.key_id}})
    seqfile::AppendVariable(number, &bytes);
  return bytes;
}

Result<DelegationId> DecodeDelegationId(std::string_view identifier) {
  WritableReader in{identifier.substr(0, kMaxIdentifierBytes)};
  in.Number();
  DelegationId id{in.Text(),
                  in.Text(),
                  in.Text(),
                  in.Number(),
                  in.Number(),
                  static_cast<int32_t>(in.Number()),
                  static_cast<int32_t>(in.Number())};
  const bool has_names = net::CheckUserName(id.owner).ok() && (id.real_user.empty() || net::CheckUserName(id.real_user).ok());
  if (!in.ok || !has_names || id.latest_ms < 1000 || Encode(id) != identifier)
    return InvalidArgument("this is not a delegation token of Tusk; get one from this cluster");
  return id;
}

Login LoginOf(const DelegationId& id) {
  const net::Identity parent = ParentOf(id);
  const std::string hash = text::ToHex(Hash(EVP_sha256(), Encode(id))).substr(0, net::kCancellationDigits);
  return {parent, id.real_user, net::Identity{"#" + hash, parent.expires_s}};
}

std::string PasswordOf(const DelegationId& id, const net::WireKey& secret) {
  return Sign(id.real_user.empty() ? net::KeyOf(secret, ParentOf(id)) : secret, kDelegationPurpose, Encode(id));
}

HadoopToken DeriveDelegationToken(const net::Token& token, std::string renewer, int64_t now_s, uint64_t random) {
  const std::string identifier = Encode(NewDelegationId({token.identity}, std::move(renewer), now_s, random));
  return {identifier, Sign(token.key, kDelegationPurpose, identifier), std::string(kHdfsTokenKind)};
}

std::string ToUrlText(const HadoopToken& token) {
  std::string bytes;
  AppendTexts({token.identifier, token.password, token.kind, token.service}, &bytes);
  return text::ToBase64Url(bytes);
}

Result<HadoopToken> ParseUrlToken(std::string_view text) {
  const std::string bytes = text::FromBase64Url(text).value_or("");
  WritableReader in{bytes};
  HadoopToken token = in.Token();
  if (!in.ok || !in.rest.empty()) return InvalidArgument("this is not a delegation token, as op=GETDELEGATIONTOKEN returns it");
  return token;
}

std::string ToTokenFile(const std::vector<HadoopToken>& tokens) {
  std::string bytes(kTokenFileHead);
  seqfile::AppendVariable(std::ssize(tokens), &bytes);
  for (const HadoopToken& token : tokens)
    AppendTexts({token.service, token.identifier, token.password, token.kind, token.service}, &bytes);
  bytes += '\0';  // The number of secret keys.
  return bytes;
}

Result<std::vector<HadoopToken>> ParseTokenFile(std::string_view bytes) {
  if (!bytes.starts_with(kTokenFileHead))
    return InvalidArgument("it is not a token file in the format that `hdfs fetchdt` and `hadoop dtutil -format java` write");
  WritableReader in{bytes.substr(kTokenFileHead.size())};
  std::vector<HadoopToken> tokens;
  for (int64_t left = in.Number(); left > 0 && in.ok; --left) {
    in.Text();  // The alias.
    tokens.push_back(in.Token());
  }
  if (!in.ok) return InvalidArgument("the token file is cut short");
  return tokens;
}

}  // namespace tusk::login
