#include "common/s3/current_account.h"

#include <utility>

#include "common/base/try.h"

namespace tusk::s3 {
namespace {

struct Supplier {
  std::mutex mutex;
  std::function<Result<Account>()> fetch;
};

Supplier& SupplierOfProcess() {
  static Supplier supplier;
  return supplier;
}

void SetSupplier(std::function<Result<Account>()> fetch) {
  const std::lock_guard lock(SupplierOfProcess().mutex);
  SupplierOfProcess().fetch = std::move(fetch);
}

Result<Account> NewestKeys(const Account& account) {
  if (!account.IsHandedOn()) return ReadKeys(account.credentials_file, account.profile);
  Supplier& supplier = SupplierOfProcess();
  const std::lock_guard lock(supplier.mutex);
  if (!supplier.fetch) return account;
  return supplier.fetch();
}

}  // namespace

KeySupply::KeySupply(std::function<Result<Account>()> fetch) { SetSupplier(std::move(fetch)); }

KeySupply::~KeySupply() { SetSupplier(nullptr); }

std::shared_ptr<const Account> CurrentAccount::Get() const {
  const std::lock_guard lock(mutex_);
  return account_;
}

Result<bool> CurrentAccount::Renew(const Account& refused) {
  const std::lock_guard lock(mutex_);
  if (!account_->HasKeysOf(refused)) return true;
  TUSK_ASSIGN(Account keys, NewestKeys(*account_));
  if (keys.HasKeysOf(refused)) return false;
  Account renewed = *account_;
  renewed.access_key = std::move(keys.access_key);
  renewed.secret_key = std::move(keys.secret_key);
  renewed.session_token = std::move(keys.session_token);
  account_ = std::make_shared<const Account>(std::move(renewed));
  return true;
}

}  // namespace tusk::s3
