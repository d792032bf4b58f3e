// Sends requests with libcurl, over connections that it keeps. It follows no redirect.
//
// Errors: kUnavailable if no whole reply came; kFailedPrecondition for a certificate; those of the receiver.
// Thread: any; calls block.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "common/s3/replies.h"

namespace tusk::s3 {

// Takes the body of a successful reply in pieces.
using Receiver = std::function<Status(const Reply& head, std::string_view bytes)>;

class Transport {
 public:
  explicit Transport(std::string authorities);

  // Without a receiver, the body is in the reply.
  Result<Reply> Send(const SignedRequest& request, const Receiver& receiver);

 private:
  using Handle = std::unique_ptr<void, void (*)(void*)>;
  Handle TakeHandle();

  std::string authorities_;
  std::mutex mutex_;
  std::vector<Handle> idle_;
};

}  // namespace tusk::s3
