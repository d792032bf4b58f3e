#include "mapreduce/distcp/webhdfs_login.h"

#include <algorithm>

#include "common/login/delegation_token.h"
#include "common/text/ascii.h"

namespace tusk::mr::distcp {

Result<std::string> DelegationParameterOf(std::string_view file) {
  if (const auto token = login::ParseUrlToken(text::Trim(file)); token.ok()) return login::ToUrlText(*token);
  TUSK_ASSIGN(std::vector<login::HadoopToken> tokens, login::ParseTokenFile(file));
  std::erase_if(tokens, [](const auto& token) {
    return token.kind != login::kHdfsTokenKind && !token.kind.ends_with("WEBHDFS delegation");
  });
  if (tokens.empty()) return InvalidArgument("it has no delegation token of an HDFS; write one with `hdfs fetchdt FILE`");
  if (std::ranges::count(tokens, tokens[0].identifier, &login::HadoopToken::identifier) != std::ssize(tokens))
    return InvalidArgument("it has several delegation tokens; write a file with only the other cluster's");
  return login::ToUrlText(tokens[0]);
}

}  // namespace tusk::mr::distcp
