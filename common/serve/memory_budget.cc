#include "common/serve/memory_budget.h"

namespace tusk::serve {
namespace {

// The limits are in these parts of the budget.
constexpr size_t kBudgetParts = 64;

struct BudgetLimits {
  size_t connection, address, server;
};

constexpr BudgetLimits kLargeRequestLimits{18, 44, 64}, kReplyLimits{21, 46, 72}, kSmallRequestLimits{23, 47, 80};

// A forwarded request is slightly larger than a quarter.
static_assert(kSmallRequestLimits.connection + kBudgetParts / 4 < kLargeRequestLimits.address);
static_assert(kSmallRequestLimits.address + kBudgetParts / 4 < kLargeRequestLimits.server);

}  // namespace

size_t MemoryBudget::Account::share() const { return budget_.max_bytes_ / kBudgetParts * kLargeRequestLimits.connection; }

std::shared_ptr<MemoryBudget::Account> MemoryBudget::OpenAccount(const std::string& peer_address) {
  const std::lock_guard lock(mutex_);
  if (addresses_.size() > 2 * addresses_after_pruning_) {
    std::erase_if(addresses_, [](const auto& address) { return address.second.expired(); });
    addresses_after_pruning_ = addresses_.size();
  }
  std::weak_ptr<std::atomic<size_t>>& known = addresses_[peer_address];
  std::shared_ptr<std::atomic<size_t>> of_address = known.lock();
  if (of_address == nullptr) known = of_address = std::make_shared<std::atomic<size_t>>(0);
  return std::make_shared<Account>(*this, std::move(of_address));
}

void Reservation::Resize(size_t bytes) {
  // It wraps around for a decrease.
  const size_t increase = bytes - bytes_;
  if (increase == 0) return;
  bytes_ = bytes;
  account_->budget_.bytes_ += increase;
  *account_->address_bytes_ += increase;
  if (use_ != Use::kStaging) account_->bytes_ += increase;
  if (use_ == Use::kReply) account_->reply_bytes_ += increase;
}

bool Reservation::TryResize(size_t bytes) {
  const bool is_small = bytes <= MemoryBudget::kSmallBytes;
  if (bytes <= bytes_ || (is_small && use_ == Use::kReply)) {
    Resize(bytes);
    return true;
  }
  MemoryBudget& budget = account_->budget_;
  const BudgetLimits& limits = use_ != Use::kRequest ? kReplyLimits : is_small ? kSmallRequestLimits : kLargeRequestLimits;
  const auto fits = [&](size_t held, size_t parts) { return held - bytes_ + bytes <= budget.max_bytes_ / kBudgetParts * parts; };
  std::unique_lock lock(budget.mutex_, std::defer_lock);
  if (!is_small) lock.lock();
  // A reply that exceeds a whole share could otherwise never be read.
  const bool is_lone_reply = use_ == Use::kReply && account_->bytes_ - bytes_ <= budget.max_bytes_ / kBudgetParts;
  if (use_ != Use::kStaging && !is_lone_reply && !fits(account_->bytes_, limits.connection)) return false;
  if (!fits(*account_->address_bytes_, limits.address) || !fits(budget.bytes_, limits.server)) return false;
  Resize(bytes);
  return true;
}

}  // namespace tusk::serve
