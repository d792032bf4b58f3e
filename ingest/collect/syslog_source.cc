// Messages of syslog at one address, by UDP and TCP. The sockets are read only while a batch is gathered: senders by TCP wait when
// the spool is full.
#include <array>
#include <optional>

#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include "common/base/try.h"
#include "common/net/admission.h"
#include "common/runtime/task.h"
#include "ingest/collect/source.h"
#include "ingest/collect/syslog_message.h"

namespace tusk::collect {
namespace {

namespace ip = boost::asio::ip;

constexpr size_t kMaxSenders = 1000;
constexpr size_t kDatagramBytes = 64 << 10;
constexpr int kWaitingDatagramBytes = 8 << 20;  // in the kernel while a batch is synced; it grants up to net.core.rmem_max

// The policy knows only IPv4, so no other address of IPv6 than its loopback is ever trusted.
std::optional<uint32_t> AsIpv4(const ip::address& address) {
  if (address.is_loopback()) return net::kLoopbackAddress;
  return address.is_v4() ? std::optional<uint32_t>(address.to_v4().to_uint()) : std::nullopt;
}

class SyslogSource final : public Source {
 public:
  explicit SyslogSource(const SourceOptions& options)
      : format_(options.flow.format), columns_(options.flow.columns), once_(options.once), warn_(options.warn) {}

  Status Listen(const net::Endpoint& local) {
    try {
      const ip::tcp::endpoint address = *ip::tcp::resolver(loop_).resolve(local.host, std::to_string(local.port)).begin();
      const std::string what = "cannot listen for syslog at " + local.ToString();
      const std::optional<uint32_t> own = AsIpv4(address.address());
      if (!own) return InvalidArgument(what + ": it is an address of IPv6; use one of IPv4");
      if (!policy_.CheckListeningAddress(*own).ok()) {
        return FailedPrecondition(what + ": syslog has no authentication; list the senders' networks in " +
                                  std::string(net::kTrustedNetworksName) + ", or listen at 127.0.0.1");
      }
      connections_ = ip::tcp::acceptor(loop_, address);
      datagrams_ = ip::udp::socket(loop_, ip::udp::endpoint(address.address(), address.port()));
      datagrams_.set_option(ip::udp::socket::receive_buffer_size(kWaitingDatagramBytes));
    } catch (const boost::system::system_error& error) {
      return FailedPrecondition("cannot listen for syslog at " + local.ToString() + ": " + error.code().message() +
                                "; take another address or port, above 1023 unless this user may have lower ones");
    }
    boost::asio::co_spawn(loop_, TakeDatagrams(), boost::asio::detached);
    boost::asio::co_spawn(loop_, Accept(), boost::asio::detached);
    return OkStatus();
  }

  Status Read(Batch* batch) override {
    batch_ = batch;
    const auto deadline = std::chrono::steady_clock::now() + kGatherTime;
    while (!batch->full() && loop_.run_one_until(deadline) > 0) {
    }
    return OkStatus();
  }
  bool ended() const override { return once_; }

 private:
  // As with /dev/log, every local account may send: a sender learns nothing, and its socket is often gone when its message is read.
  bool AdmitsSender(const ip::address& sender) {
    const std::optional<uint32_t> address = AsIpv4(sender);
    if (address && (net::IsLoopbackAddress(*address) || policy_.TrustsAddress(*address))) return true;
    warn_(Status(Code::kPermissionDenied, "syslog messages from outside " + std::string(net::kTrustedNetworksName) +
                                              " are dropped; add the sender's network to that setting"));
    return false;
  }

  Task<void> TakeDatagrams() {
    RecordSplitter splitter(format_, columns_);
    while (true) {
      boost::system::error_code error;
      ip::udp::endpoint from;
      const size_t size = co_await datagrams_.async_receive_from(boost::asio::buffer(datagram_), from, Or(error));
      if (!error && AdmitsSender(from.address())) Add({datagram_.data(), size}, splitter);
    }
  }

  Task<void> Accept() {
    while (true) {
      boost::system::error_code error;
      ip::tcp::endpoint from;
      ip::tcp::socket sender(loop_);
      co_await connections_.async_accept(sender, from, Or(error));
      if (!error && !AdmitsSender(from.address())) continue;
      if (error) {
        warn_(IoError("cannot take a connection of syslog: " + error.message()));
        boost::asio::steady_timer pause(loop_, kGatherTime);
        co_await pause.async_wait(Or(error));
      } else if (senders_ == kMaxSenders) {
        warn_(ResourceExhausted("connections of syslog beyond " + std::to_string(kMaxSenders) +
                                " are closed; put a relay in front"));
      } else {
        ++senders_;
        sender.set_option(ip::tcp::socket::keep_alive(true), error);
        boost::asio::co_spawn(loop_, TakeMessages(std::move(sender)), boost::asio::detached);
      }
    }
  }

  Task<void> TakeMessages(ip::tcp::socket sender) {
    RecordSplitter splitter(format_, columns_);
    std::string bytes;
    std::array<char, 16 << 10> room;
    for (boost::system::error_code closed; !closed;) {
      const size_t size = co_await sender.async_read_some(boost::asio::buffer(room), Or(closed));
      std::string_view rest = bytes.append(room.data(), size);
      while (const auto message = TakeSyslogMessage(&rest, closed.failed())) Add(*message, splitter);
      bytes.erase(0, bytes.size() - rest.size());
    }
    --senders_;
  }

  void Add(std::string_view message, RecordSplitter& splitter) {
    if (message.ends_with('\0')) message.remove_suffix(1);  // as Python's handler ends it
    if (!message.empty()) splitter.Add(message, batch_);
  }

  static boost::asio::redirect_error_t<boost::asio::use_awaitable_t<>> Or(boost::system::error_code& error) {
    return boost::asio::redirect_error(boost::asio::use_awaitable, error);
  }

  const Format format_;
  const std::vector<std::string> columns_;
  const bool once_;
  const WarningHandler warn_;
  const net::AdmissionPolicy& policy_ = net::AdmissionPolicyInUse();
  std::vector<char> datagram_ = std::vector<char>(kDatagramBytes);
  size_t senders_ = 0;
  Batch* batch_ = nullptr;
  boost::asio::io_context loop_{1};
  ip::tcp::acceptor connections_{loop_};
  ip::udp::socket datagrams_{loop_};
};

}  // namespace

Result<std::unique_ptr<Source>> OpenSyslog(const SourceOptions& options) {
  auto source = std::make_unique<SyslogSource>(options);
  TUSK_TRY(source->Listen(options.flow.syslog));
  return std::unique_ptr<Source>(std::move(source));
}

}  // namespace tusk::collect
