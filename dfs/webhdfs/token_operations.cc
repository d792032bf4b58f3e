// The operations on delegation tokens. A cluster without logins gives none and knows none, like an HDFS without Kerberos.
#include <glog/logging.h>

#include "common/base/try.h"
#include "common/login/logins.h"
#include "dfs/webhdfs/operation.h"

namespace tusk::dfs::webhdfs {
namespace {

Result<login::HadoopToken> TokenParameter(const Call& call) {
  const std::string token = call.parameters.Text("token");
  if (token.empty()) return InvalidParameter("token", "", "is missing");
  if (call.login != nullptr) return login::ParseUrlToken(token);
  return IoError("Request for unknown token " + token.substr(0, 80) + ": this file system gives no delegation tokens");
}

Status GetDelegationToken(Call& call) {
  if (call.login == nullptr) return AnswerJson(call, "Token", kJsonNull);
  const std::string renewer = call.parameters.Text("renewer"), kind = call.parameters.Text("kind");
  TUSK_ASSIGN(login::HadoopToken token,
              login::Logins::InUse()->Issue(*call.login, renewer.empty() ? call.login->token.user : renewer));
  LOG(INFO) << "gave a delegation token that follows from " << net::ToText(call.login->token);
  token.kind = kind.empty() ? login::kWebHdfsTokenKind : kind;
  token.service = call.parameters.Text("service");
  return AnswerJson(call, NamedJson("Token", "urlString", login::ToUrlText(token)));
}

Status RenewDelegationToken(Call& call) {
  TUSK_ASSIGN(const login::HadoopToken token, TokenParameter(call));
  TUSK_ASSIGN(const int64_t end_ms, login::Logins::InUse()->Renew(*call.login, token));
  return AnswerJson(call, "long", end_ms);
}

Status CancelDelegationToken(Call& call) {
  TUSK_ASSIGN(const login::HadoopToken token, TokenParameter(call));
  TUSK_TRY(login::Logins::InUse()->Cancel(*call.login, token));
  return AnswerNothing(call);
}

}  // namespace

std::span<const NamedOperation> TokenOperations() {
  static constexpr NamedOperation kOperations[] = {{"GET", "GETDELEGATIONTOKEN", GetDelegationToken},
                                                   {"PUT", "RENEWDELEGATIONTOKEN", RenewDelegationToken},
                                                   {"PUT", "CANCELDELEGATIONTOKEN", CancelDelegationToken}};
  return kOperations;
}

}  // namespace tusk::dfs::webhdfs
