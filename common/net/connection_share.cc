#include "common/net/connection_share.h"

namespace tusk::net {

ConnectionShare::Connection::Connection(ConnectionShare& share, Socket& socket) : share_(share), socket_(socket) {
  const std::lock_guard lock(share_.mutex_);
  if (!share_.unclaimed_.empty() && share_.places_.held() + share_.unclaimed_.size() + 1 >= share_.max_sockets_) {
    share_.unclaimed_.front()->socket_.Shutdown();
    share_.unclaimed_.front()->LeaveUnclaimed();
  }
  entry_ = share_.unclaimed_.insert(share_.unclaimed_.end(), this);
}

ConnectionShare::Connection::~Connection() {
  const std::lock_guard lock(share_.mutex_);
  LeaveUnclaimed();
}

bool ConnectionShare::Connection::Claim(const std::string& user) {
  if (place_ && place_->user() == user) return true;
  const std::lock_guard lock(share_.mutex_);
  place_.reset();
  place_ = share_.places_.TryTake(user);
  if (place_) {
    LeaveUnclaimed();
  } else if (!entry_) {
    entry_ = share_.unclaimed_.insert(share_.unclaimed_.end(), this);
  }
  return place_.has_value();
}

void ConnectionShare::Connection::LeaveUnclaimed() {
  if (entry_) share_.unclaimed_.erase(*entry_);
  entry_.reset();
}

}  // namespace tusk::net
