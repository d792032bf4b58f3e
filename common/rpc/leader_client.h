// Calls whichever of several masters leads, and follows the leader when it changes.
//
//   TUSK_ASSIGN(auto addresses, rpc::ParseAddressList("a:8020,b:8020,c:8020", 8020));
//   rpc::LeaderClient namenode(client, addresses);
//   TUSK_CO_ASSIGN(auto reply, co_await namenode.Call(kStat, [&](auto request) { request.setPath(path); }));
//
// A call goes to the master that answered last. It moves on when that one answers kNotLeader or cannot be reached, to the address
// that the refusal names (also one that is not in the list), and pauses for 10 to 200 ms after each round. When a master stops
// answering, the others are asked who leads, so calls leave a frozen master as soon as it has a successor, however long their
// deadlines are. With one address, a call behaves as Client::Call does until that master answers kNotLeader. A client in use asks
// for the group's members every 10 seconds, so it also finds masters that were added later.
//
// Retries: a master answers kNotLeader only if it has done nothing, so any request is sent again after that. A request that may
//          have been executed is sent again only if its method is Repeat::kSafe and options.retry is set.
// Errors:  those of Client. options.deadline limits the whole call. Without wait_until_ready, a call fails early if no master can
//          be reached at all.
// Thread:  Call on the client's loop; CallBlocking off it; the rest anywhere. Copies share what they know about the leader.
// Owner:   the client outlives all calls.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/rpc/client.h"

namespace tusk::rpc {

// Parses "host:port,host:port", in which spaces around an address are ignored. kInvalidArgument: an address is malformed or
// repeated.
Result<std::vector<net::Endpoint>> ParseAddressList(std::string_view text, uint16_t default_port = 0);
std::string AddressListText(const std::vector<net::Endpoint>& addresses);

// Returns kNotLeader with a message from which LeaderClient reads `leader`. That may be empty.
Status NotLeaderError(const std::string& message, const std::string& leader);

class LeaderClient {
 public:
  // `masters` is not empty.
  LeaderClient(Client& client, std::vector<net::Endpoint> masters);

  template <class Req, class Rep, class Fill>
  Task<Result<Message<Rep>>> Call(Method<Req, Rep> method, Fill fill, CallOptions options = {}) const {
    Client::Scratch scratch;
    capnp::MallocMessageBuilder request(kj::arrayPtr(scratch.words.data(), scratch.words.size()));
    fill(request.initRoot<Req>());
    auto reply = co_await CallRaw(method.id, method.name, method.repeat, request, options);
    if (!reply.ok()) co_return std::move(reply).status();
    co_return Message<Rep>::FromRaw(std::move(reply).value());
  }

  template <class Req, class Rep, class Fill>
  Result<Message<Rep>> CallBlocking(Method<Req, Rep> method, Fill fill, CallOptions options = {}) const {
    Client::Scratch scratch;
    capnp::MallocMessageBuilder request(kj::arrayPtr(scratch.words.data(), scratch.words.size()));
    fill(request.initRoot<Req>());
    auto reply = CallRawBlocking(method.id, method.name, method.repeat, request, options);
    if (!reply.ok()) return std::move(reply).status();
    return Message<Rep>::FromRaw(std::move(reply).value());
  }

  Task<Result<RawMessage>> CallRaw(uint16_t method, std::string_view name, Repeat repeat, capnp::MessageBuilder& request,
                                   CallOptions options) const;
  Result<RawMessage> CallRawBlocking(uint16_t method, std::string_view name, Repeat repeat, capnp::MessageBuilder& request,
                                     CallOptions options) const;

  // Adds masters that the caller has heard of elsewhere. Prefer also makes the next call go to that one.
  void Learn(const std::vector<net::Endpoint>& masters) const;
  void Prefer(const net::Endpoint& leader) const;

  // The master that the next call tries first.
  net::Endpoint current() const;
  // The addresses that were given.
  const std::vector<net::Endpoint>& masters() const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace tusk::rpc
