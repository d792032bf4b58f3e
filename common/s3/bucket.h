// The objects of one S3 bucket. A request that fails for a passing reason is repeated for s3.retry_time, with renewed keys if
// there are any, and a long wait is reported on the standard error.
//
// Errors: kNotFound only for a key; kUnavailable, kPermissionDenied, kFailedPrecondition and kCorruption.
// Thread: any; calls block.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/s3/current_account.h"
#include "common/s3/patience.h"
#include "common/s3/transport.h"

namespace tusk::s3 {

inline constexpr size_t kMaxParts = 10'000;

class Bucket {
 public:
  Bucket(Account account, std::string name);

  const std::string& name() const { return name_; }

  Result<Object> Head(const std::string& key);
  // Passes on fewer bytes only if the object ends earlier. A broken transfer goes on in the same version of the object.
  Status Get(const std::string& key, uint64_t offset, uint64_t length, const std::function<Status(std::string_view)>& sink);
  Status Put(const std::string& key, std::string_view bytes, Pairs headers);
  Status Delete(const std::string& key);

  // kChildren lists up to the next slash. So does kAny, but it stops at the first page that has a key. kTree lists all objects.
  // The order is the server's, which may be none. `on_page` gets each page before it is kept, and its error ends the listing.
  enum class Depth { kAny, kChildren, kTree };
  Result<Listing> List(const std::string& prefix, Depth depth, const std::function<Status(const Listing&)>& on_page = nullptr);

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
  // The tries of one request since it last made progress.
  struct Tries {
    std::shared_ptr<const Account> account{};
    Failures failures{};
    int renewals = 0;
  };

  Result<Reply> Send(Request request);
  Result<Reply> SendOnce(const Request& request, const Receiver& receiver, Tries* tries);
  // Returns the request's outcome, or no value when it is time to send it again.
  std::optional<Status> Conclude(const Request& request, const Result<Reply>& reply, Tries* tries);
  Status WithPlace(const Request& request, const Status& status) const;

  const std::string name_;
  Transport transport_;
  Patience patience_;
  CurrentAccount account_;
  std::atomic<bool> needs_md5_{false};
};

}  // namespace tusk::s3
