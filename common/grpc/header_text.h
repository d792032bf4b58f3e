// The values of gRPC's own headers (gRPC over HTTP/2, "Requests" and "Responses").
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/base/clock.h"

namespace tusk::serve {

// Parses grpc-timeout. More than a year counts as a year.
std::optional<Duration> ParseGrpcTimeout(std::string_view text);
// Returns grpc-message. A long text is cut, because clients refuse trailers of more than 8 KiB.
std::string EncodeGrpcMessage(std::string_view message);

}  // namespace tusk::serve
