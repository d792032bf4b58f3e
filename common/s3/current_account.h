// An account whose keys may be renewed while it is in use.
//
// Invariant: only the process that has loaded an account reads its credentials file. A task may run as another user and on another
//            machine than its submitter, so it gets new keys from the KeySupply.
// Thread: any; Renew blocks.
#pragma once

#include <functional>
#include <memory>
#include <mutex>

#include "common/s3/account.h"

namespace tusk::s3 {

// While it exists, the accounts that were handed to this process take new keys from the function. There is one at a time.
class KeySupply {
 public:
  explicit KeySupply(std::function<Result<Account>()> fetch);
  ~KeySupply();
  KeySupply(const KeySupply&) = delete;
  KeySupply& operator=(const KeySupply&) = delete;
};

class CurrentAccount {
 public:
  explicit CurrentAccount(Account account) : account_(std::make_shared<const Account>(std::move(account))) {}

  std::shared_ptr<const Account> Get() const;
  // Looks for other keys than those that the server has refused, and returns whether Get now has some.
  Result<bool> Renew(const Account& refused);

 private:
  mutable std::mutex mutex_;
  std::shared_ptr<const Account> account_;
};

}  // namespace tusk::s3
