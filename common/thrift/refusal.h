// Answers the first call of a client that is not admitted.
//
// Thread: pure functions.
#pragma once

#include "common/net/port_rules.h"
#include "common/thrift/codec.h"

namespace tusk::thrift {

// `encode` returns the service's reply to a call that has failed.
inline net::RefusalWriter RefuseFirstCall(std::string (*encode)(MessageHeader call, const Status& why)) {
  return [encode](std::string_view received, const Status& why) -> net::Refusal {
    constexpr MessageLimits kLimitsOfRefusedCall{128 << 10, 1000};
    const Result<ThriftMessage> call = DecodeMessage(received, kLimitsOfRefusedCall);
    return call.ok() ? net::Refusal{encode(call->header, why), true} : net::Refusal();
  };
}

}  // namespace tusk::thrift
