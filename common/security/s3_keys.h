// The keys with which a user signs requests to the S3 gateway. They follow from a token, so they expire and are revoked with it
// (docs/developing/formats/tokens.md).
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/net/token.h"

namespace tusk::security {

std::string S3AccessKeyOf(const net::Identity& token);
// Returns none unless the text is exactly what the function above gives for a user.
std::optional<net::Identity> ParseS3AccessKey(std::string_view text);
// The token cannot be computed from this key.
std::string S3SecretKeyOf(const net::Token& token);

}  // namespace tusk::security
