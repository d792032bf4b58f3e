// Errors of the request channel that no handler has made.
//
// Thread: pure functions.
#pragma once

#include <capnp/message.h>

#include <string_view>

#include "common/net/port_rules.h"
#include "common/rpc/frame.h"

namespace tusk::rpc {

// Fills `body`, and returns the header of the reply, without the body's size.
FrameHeader BuildErrorReply(const FrameHeader& request, const Status& status, capnp::MessageBuilder& body);

// Answers each request with `why`. It is a net::RefusalWriter.
net::Refusal RefuseRequests(std::string_view received, const Status& why);

}  // namespace tusk::rpc
