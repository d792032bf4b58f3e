#include "common/rpc/client_impl.h"

#include <glog/logging.h>

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/ip/address_v4.hpp>
#include <cerrno>
#include <vector>

#include "common/base/try.h"
#include "common/net/socket_address.h"
#include "common/rpc/link_watch.h"

namespace tusk::rpc {
namespace {

// A peer that nobody has called for so long is forgotten, with what was known about it.
constexpr std::chrono::minutes kForgetPeerAfter{10};

// A name's lookup, or the connect to one address. It is shared with the timer's handler, which may run after the step has ended.
struct ConnectStep {
  explicit ConnectStep(asio::io_context& context) : socket(context.get_executor()), resolver(context), timer(context) {}
  TcpSocket socket;
  asio::ip::tcp::resolver resolver;
  asio::steady_timer timer;
  bool timed_out = false;
};

std::shared_ptr<ConnectStep> BeginConnectStep(asio::io_context& context, Duration timeout) {
  auto step = std::make_shared<ConnectStep>(context);
  step->timer.expires_after(timeout);
  step->timer.async_wait([step](const boost::system::error_code& error) {
    if (error) return;
    step->timed_out = true;
    boost::system::error_code ignored;
    step->resolver.cancel();
    step->socket.close(ignored);
  });
  return step;
}

Task<Result<std::vector<asio::ip::address_v4>>> ResolvePeer(asio::io_context* context, net::Endpoint peer, Duration timeout) {
  std::vector<asio::ip::address_v4> addresses;
  boost::system::error_code is_name;
  const asio::ip::address_v4 numeric = asio::ip::make_address_v4(peer.host, is_name);
  if (!is_name) {
    addresses.push_back(numeric);
    co_return addresses;
  }
  const std::shared_ptr<ConnectStep> step = BeginConnectStep(*context, timeout);
  const auto [failed, found] = co_await step->resolver.async_resolve(asio::ip::tcp::v4(), peer.host, std::to_string(peer.port),
                                                                     asio::as_tuple(asio::use_awaitable));
  step->timer.cancel();
  if (failed || found.empty()) {
    co_return Unavailable("cannot find the address of the host \"" + peer.host + "\": " + failed.message() +
                          "; check the name or use an IPv4 address");
  }
  for (const auto& entry : found) addresses.push_back(entry.endpoint().address().to_v4());
  co_return addresses;
}

// Returns 0 or an errno.
Task<int> ConnectToAddress(std::shared_ptr<ConnectStep> step, asio::ip::tcp::endpoint address, net::SocketOptions options) {
  boost::system::error_code error;
  step->socket.open(asio::ip::tcp::v4(), error);
  if (error) co_return error.value();
  net::ApplyOptions(step->socket.native_handle(), options, address.address().is_loopback());
  const auto [failed] = co_await step->socket.async_connect(address, asio::as_tuple(asio::use_awaitable));
  co_return step->timed_out ? ETIMEDOUT : failed.value();
}

}  // namespace

Client::Impl::Impl(LoopThread& loop_thread, Options given)
    : loop(loop_thread),
      options(std::move(given)),
      tasks(loop_thread),
      random(options.seed != 0 ? options.seed : SecureRandom64()),
      deadline_timer(loop_thread.context()),
      sweep(loop_thread.context()) {}

std::shared_ptr<Channel> Client::Impl::ChannelOf(const net::Endpoint& peer) {
  auto& channel = channels[peer];
  if (channel == nullptr) channel = std::make_shared<Channel>(peer, options, random());
  return channel;
}

Status Client::Impl::RequestConnection(const std::shared_ptr<Channel>& channel, OpenCall& call, bool wait_until_ready) {
  CircuitBreaker& breaker = channel->breaker;
  // While a probe is on its way only the patient wait for it.
  const bool allowed = channel->connecting ? wait_until_ready || !breaker.open() : breaker.Allow();
  if (!allowed) {
    return Unavailable(channel->peer.ToString() + " failed " + std::to_string(breaker.failures()) +
                       " times in a row and is left alone for a moment; the last time: " + channel->last_error.message());
  }
  if (!channel->connecting) {
    channel->connecting = true;
    tasks.Spawn(Connect(shared_from_this(), channel));
  }
  channel->waiters.push_back(call);
  return OkStatus();
}

Task<void> Client::Impl::Connect(std::shared_ptr<Impl> self, std::shared_ptr<Channel> channel) {
  const auto pause = channel->not_before - Clock::System().Now();
  if (pause > Duration::zero()) {
    const Status slept = co_await SleepFor(pause);
    if (!slept.ok()) co_return;  // the client stops and fails the waiting calls itself
  }
  auto socket = co_await OpenSocket(self, channel->peer);
  if (self->shut) co_return;
  if (!socket.ok()) {
    self->EndConnect(*channel, socket.status());
    co_return;
  }
  channel->credentials = net::RenewedCredentials();
  channel->connection = std::make_shared<ClientConnection>(std::move(socket).value(), self, channel);
  ++channel->opened;
  channel->connection->Start();
  channel->last_used = Clock::System().Now();
  self->ArmSweep();
  self->EndConnect(*channel, OkStatus());
}

// Each address gets an equal share of the time that is left, so that a machine that is down does not use up all of it.
Task<Result<TcpSocket>> Client::Impl::OpenSocket(std::shared_ptr<Impl> self, net::Endpoint peer) {
  const TimePoint end = Clock::System().Now() + self->options.connect_timeout;
  const auto addresses = co_await ResolvePeer(&self->loop.context(), peer, self->options.connect_timeout);
  if (!addresses.ok()) co_return addresses.status();
  int error = ECANCELED;
  for (size_t i = 0; i < addresses->size() && !self->shut; ++i) {
    const Duration share = (end - Clock::System().Now()) / static_cast<int64_t>(addresses->size() - i);
    const std::shared_ptr<ConnectStep> step = BeginConnectStep(self->loop.context(), share);
    const asio::ip::tcp::endpoint address((*addresses)[i], peer.port);
    error = co_await ConnectToAddress(step, address, self->options.socket);
    step->timer.cancel();
    if (error == 0) co_return std::move(step->socket);
  }
  co_return net::ConnectError(peer, error);
}

void Client::Impl::EndConnect(Channel& channel, const Status& status) {
  channel.connecting = false;
  if (status.ok()) {
    channel.breaker.OnSuccess();
  } else {
    channel.breaker.OnFailure();
    channel.not_before = Clock::System().Now() + channel.backoff.Next();
    channel.last_error = status;
  }
  while (!channel.waiters.empty()) channel.waiters.front().Decide(status, OpenCall::Resume::kPosted);  // unlinks it
}

void Client::Impl::ConnectionClosed(ClientConnection& connection) {
  Channel& channel = connection.channel();
  if (channel.connection.get() != &connection) return;
  ++channel.closed_broken;
  // A peer that takes connections and drops them at once is not hammered; one that has worked is tried again at once.
  if (connection.has_received()) {
    channel.backoff.Reset();
  } else {
    channel.not_before = Clock::System().Now() + channel.backoff.Next();
  }
  channel.connection.reset();
}

void Client::Impl::AddDeadline(OpenCall& call, TimePoint at) {
  deadlines.Add(call, at);
  if (!deadline_armed.has_value() || at < *deadline_armed) ArmDeadlines();
}

// The timer is not moved when a call ends before its deadline: it fires once for nothing and is then set for what is open.
void Client::Impl::ArmDeadlines() {
  deadline_armed = deadlines.earliest();
  if (!deadline_armed.has_value()) return;
  deadline_timer.expires_at(std::chrono::time_point_cast<asio::steady_timer::duration>(*deadline_armed));
  deadline_timer.async_wait([weak = weak_from_this()](const boost::system::error_code& error) {
    const auto self = weak.lock();
    if (error || self == nullptr) return;
    const TimePoint now = Clock::System().Now();
    while (DeadlineQueue::Entry* const due = self->deadlines.PopDue(now)) {
      static_cast<OpenCall*>(due)->Decide(DeadlineExceeded("the time ran out"), OpenCall::Resume::kPosted);
    }
    self->ArmDeadlines();
  });
}

void Client::Impl::ArmSweep() {
  if (sweeping || shut) return;
  sweeping = true;
  const auto shortest = std::min(options.keepalive_interval, options.idle_timeout);
  sweep.expires_after(std::clamp<std::chrono::milliseconds>(shortest / 4, std::chrono::milliseconds(1), std::chrono::seconds(5)));
  sweep.async_wait([weak = weak_from_this()](const boost::system::error_code& error) {
    const auto self = weak.lock();
    if (error || self == nullptr || self->shut) return;
    self->sweeping = false;
    self->Sweep();
    if (!self->channels.empty()) self->ArmSweep();
  });
}

void Client::Impl::Sweep() {
  const TimePoint now = Clock::System().Now();
  const LinkLimits limits{options.keepalive_interval, options.idle_timeout};
  std::erase_if(channels, [&](const auto& entry) {
    Channel& channel = *entry.second;
    if (channel.connection == nullptr) {
      return !channel.connecting && channel.waiters.empty() && now - channel.last_used >= kForgetPeerAfter;
    }
    const auto connection = channel.connection;
    const LinkState state{connection->last_received(), channel.last_used, connection->pinged(), connection->open_calls()};
    switch (DecideLinkAction(now, state, limits)) {
      case LinkAction::kNone: break;
      case LinkAction::kPing: connection->Ping(); break;
      case LinkAction::kBreak:
        connection->Break(Unavailable("the peer did not answer a keepalive within " +
                                      std::to_string(options.keepalive_interval.count()) + " ms"));
        break;
      case LinkAction::kCloseIdle:
        connection->Close();
        ++channel.closed_idle;
        channel.connection.reset();
        break;
    }
    return false;
  });
}

void Client::Impl::Shut() {
  shut = true;
  deadline_timer.cancel();
  sweep.cancel();
  const auto resume = loop.context().stopped() ? OpenCall::Resume::kNever : OpenCall::Resume::kPosted;
  // Decided calls stay in the list until their coroutine has gone on.
  for (OpenCall& call : calls) call.Decide(Cancelled("the client \"" + options.name + "\" has stopped"), resume);
  for (const auto& [peer, channel] : channels) {
    if (channel->connection != nullptr) channel->connection->Close();
    channel->connection.reset();
  }
}

}  // namespace tusk::rpc
