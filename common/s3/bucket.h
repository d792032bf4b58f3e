// The objects of one S3 bucket. A request that fails for a passing reason is repeated for about ten seconds.
//
// Errors: kNotFound only for a key; kUnavailable, kPermissionDenied, kFailedPrecondition and kCorruption.
// Thread: any; calls block.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "common/s3/transport.h"

namespace tusk::s3 {

inline constexpr size_t kMaxParts = 10'000;

class Bucket {
 public:
  Bucket(Account account, std::string name)
      : account_(std::move(account)), name_(std::move(name)), transport_(account_.authorities) {}

  const std::string& name() const { return name_; }

  Result<Object> Head(const std::string& key);
  // Passes on fewer bytes only if the object ends earlier. A broken transfer goes on in the same version of the object.
  Status Get(const std::string& key, uint64_t offset, uint64_t length, const std::function<Status(std::string_view)>& sink);
  Status Put(const std::string& key, std::string_view bytes, Pairs headers);
  Status Delete(const std::string& key);

  // Lists up to the next slash. kAny stops at the first page that has a key. The order is the server's, which may be none.
  enum class Depth { kAny, kChildren };
  Result<Listing> List(const std::string& prefix, Depth depth);

  struct Upload {
    std::string key, id;
    std::vector<std::string> etags{};
  };
  Result<Upload> BeginUpload(const std::string& key, Pairs headers);
  // All but the last part have at least 5 MiB.
  Status AddPart(std::string_view bytes, Upload* upload);
  Status CompleteUpload(const Upload& upload);
  Status AbortUpload(const Upload& upload);

 private:
  Result<Reply> Send(const Request& request);
  Result<Reply> SendOnce(const Request& request, const Receiver& receiver);
  Status WithPlace(const Request& request, const Status& status) const;

  const Account account_;
  const std::string name_;
  Transport transport_;
};

}  // namespace tusk::s3
