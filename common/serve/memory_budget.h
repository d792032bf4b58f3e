// Divides a server's memory for calls, so that no connection, and no address with all its connections, can take all of it.
//
// Invariants: whatever one connection holds, its address has room for a request of a quarter of the budget. Whatever one address
//             holds, the server has room for such a request. The exceptions are small replies, staging buffers, a single reply
//             that is larger than a connection's share, and bytes that are counted with Resize.
// Thread:     any, but each Reservation on one at a time.
// Owner:      the budget must outlive its accounts.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace tusk::serve {

class MemoryBudget {
 public:
  // Requests and replies up to this size have higher limits, so that large ones cannot hold them up.
  static constexpr size_t kSmallBytes = 128 << 10;

  // What one connection holds.
  class Account {
   public:
    Account(MemoryBudget& budget, std::shared_ptr<std::atomic<size_t>> of_address)
        : budget_(budget), address_bytes_(std::move(of_address)) {}

    // How much the connection may hold in large requests.
    size_t share() const;
    size_t reply_bytes() const { return reply_bytes_; }

   private:
    friend class Reservation;

    MemoryBudget& budget_;
    const std::shared_ptr<std::atomic<size_t>> address_bytes_;
    std::atomic<size_t> bytes_ = 0, reply_bytes_ = 0;
  };

  explicit MemoryBudget(size_t max_bytes) : max_bytes_(max_bytes) {}

  std::shared_ptr<Account> OpenAccount(const std::string& peer_address);
  size_t reserved_bytes() const { return bytes_; }

 private:
  friend class Reservation;

  const size_t max_bytes_;
  std::atomic<size_t> bytes_ = 0;
  // It guards the addresses, and makes one step of checking and counting a large reservation.
  std::mutex mutex_;
  std::map<std::string, std::weak_ptr<std::atomic<size_t>>> addresses_;
  size_t addresses_after_pruning_ = 0;
};

// The part of the budget that one buffer uses.
class Reservation {
 public:
  enum class Use {
    kRequest,
    // Its limits are higher than a request's, because the work has been done.
    kReply,
    // A buffer on the way to a request. It does not count against the connection's share, which the request itself may need.
    kStaging,
  };

  Reservation(std::shared_ptr<MemoryBudget::Account> account, Use use) : account_(std::move(account)), use_(use) {}
  ~Reservation() { Resize(0); }
  Reservation(const Reservation&) = delete;

  // Counts bytes that exist already, whatever the limits are.
  void Resize(size_t bytes);
  // Returns false, and changes nothing, if the connection, its address or the server has no room. A small reply always has room,
  // because it may tell the outcome of a write.
  bool TryResize(size_t bytes);

 private:
  const std::shared_ptr<MemoryBudget::Account> account_;
  const Use use_;
  size_t bytes_ = 0;
};

}  // namespace tusk::serve
