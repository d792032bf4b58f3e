#include "cluster/console/operations/user_channel.h"

#include <utility>

namespace tusk::console {

UserChannel::UserChannel(std::vector<net::Endpoint> masters, std::shared_ptr<const net::WireSecurity> credentials)
    : client_(loop_, {}), leader_(client_, std::move(masters)) {
  if (credentials != nullptr) loop_.CallBlocking([&] { scope_.emplace(std::move(credentials)); });
}

UserChannel::~UserChannel() {
  client_.Stop();
  loop_.CallBlocking([this] { scope_.reset(); });
}

}  // namespace tusk::console
