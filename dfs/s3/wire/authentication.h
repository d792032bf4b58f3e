// Finds out whose request it is, from a signature of version 4 or 2 in its header or its query.
//
// Everything here runs before the sender is known. The server's limit on the size of headers bounds the work.
// Source: Amazon S3 API Reference, "Authenticating Requests".
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "common/base/result.h"
#include "common/s3/signing.h"
#include "dfs/s3/wire/request.h"

namespace tusk::dfs::s3gateway {

struct Account {
  std::string user{};
  // Without one, as on a cluster that is not secured, no signature is checked.
  std::optional<std::string> secret_key{};
};
// The access key of an unsigned request is empty.
using FindAccount = std::function<Result<Account>(const std::string& access_key)>;

// The signature of each chunk of a body depends on the one before it, beginning with that of the request.
struct ChunkSigning {
  s3::Signer signer;
  std::string previous_signature;
};

struct Caller {
  std::string user;
  // Whether the request has a signature that was checked.
  bool is_verified = false;
  std::optional<ChunkSigning> chunks{};
};

// Also takes the signature's parameters out of the query, and turns its other x-amz- parameters into headers.
Result<Caller> Authenticate(S3Request* request, const FindAccount& find_account, int64_t now_s);

// Takes a time that does not depend on where the texts differ.
bool IsSameSignature(std::string_view given, std::string_view expected);

}  // namespace tusk::dfs::s3gateway
