// Hadoop's delegation tokens (docs/developing/formats/tokens.md).
//
// A delegation token follows from one of Tusk's tokens, and ends with it. So it needs no table, every NameNode accepts it at once,
// and a user who has a token can derive one without asking. A token for a proxy user can only be made with the secret.
// Errors: kPermissionDenied for a token that is not valid, kInvalidArgument for bytes that are none.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/login/login.h"

namespace tusk::login {

inline constexpr std::string_view kHdfsTokenKind = "HDFS_DELEGATION_TOKEN", kWebHdfsTokenKind = "SWEBHDFS delegation";
inline constexpr std::string_view kMetastoreTokenKind = "HIVE_DELEGATION_TOKEN";

struct DelegationId {
  std::string owner{}, renewer{}, real_user{};
  int64_t issued_ms = 0;
  // A job's serial number stands here unchanged.
  int64_t latest_ms = 0;
  // These two only make the token unique.
  int32_t sequence = 0, key_id = 0;
  bool operator==(const DelegationId&) const = default;
};
DelegationId NewDelegationId(const Login& login, std::string renewer, int64_t now_s, uint64_t random);
std::string Encode(const DelegationId& id);
Result<DelegationId> DecodeDelegationId(std::string_view identifier);
Login LoginOf(const DelegationId& id);
std::string PasswordOf(const DelegationId& id, const net::WireKey& secret);

// A token of any kind, as Hadoop's clients keep it.
struct HadoopToken {
  std::string identifier{}, password{}, kind{}, service{};
  bool operator==(const HadoopToken&) const = default;
};
HadoopToken DeriveDelegationToken(const net::Token& token, std::string renewer, int64_t now_s, uint64_t random);

// The form in WebHDFS's parameters.
std::string ToUrlText(const HadoopToken& token);
Result<HadoopToken> ParseUrlToken(std::string_view text);
// The file that HADOOP_TOKEN_FILE_LOCATION names.
std::string ToTokenFile(const std::vector<HadoopToken>& tokens);
Result<std::vector<HadoopToken>> ParseTokenFile(std::string_view bytes);

}  // namespace tusk::login
