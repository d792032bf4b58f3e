// One connection of HBase's RPC: a preamble, a login, a header, and then calls, which are answered in any order.
//
// Thread: the connection's loop.
#pragma once

#include <atomic>
#include <deque>
#include <memory>

#include "common/runtime/wakeup.h"
#include "common/serve/protocol.h"
#include "common/serve/read_queue.h"
#include "tablets/hbase/rpc/hbase.pb.h"
#include "tablets/hbase/rpc/login.h"

namespace tusk::tablets::hbase {

struct RpcCall {
  // Any thread may ask this.
  bool IsCancelled() const { return *is_closed || Clock::System().Now() >= deadline; }

  Caller caller;
  std::string method;
  std::string_view request, request_cells;
  TimePoint deadline = TimePoint::max();
  const std::atomic<bool>* is_closed = nullptr;
  std::string reply, reply_cells;
};

struct RpcOptions {
  std::function<Task<Status>(RpcCall*)> handler;
  // Null unless the cluster is secured.
  const login::Logins* logins = nullptr;
  std::string principal;
  // How long a client may pause within a message, or not read its replies.
  Duration stall_timeout = std::chrono::minutes(1);
};

class RpcSession final : public serve::Protocol, public std::enable_shared_from_this<RpcSession> {
 public:
  // The options must outlive it.
  static std::shared_ptr<RpcSession> Open(serve::Link link, const RpcOptions& options);
  RpcSession(serve::Link link, const RpcOptions& options) : link_(std::move(link)), options_(options), login_(options.logins) {}

  bool WantsInput() const override;
  void Receive(std::string_view bytes) override;
  void TakeOutput(std::string* out) override;
  bool IsFinished() const override { return is_closed_ || (!takes_calls_ && running_calls_ == 0); }
  void Tick(TimePoint now) override;
  void Drain() override;
  void Close() override;

 private:
  struct Frame {
    explicit Frame(const serve::Link& link) : reservation(link.account, serve::Reservation::Use::kRequest) {}
    std::string bytes;
    serve::Reservation reservation;
  };

  static Task<void> Run(std::shared_ptr<RpcSession> self);
  static Task<void> Answer(std::shared_ptr<RpcSession> self, std::unique_ptr<Frame> frame);
  Task<Status> Greet();
  Task<Status> LogIn(char method);
  Task<Status> TakeCalls();
  Status CheckHeader(const std::string& bytes);
  Status CheckRoomForReply(const RpcCall& call) const;

  size_t buffered() const { return input_.size() - taken_; }
  Task<Status> Read(size_t bytes, std::string* out);
  Task<Status> ReadFrame(size_t max_bytes, Frame* frame);
  Status UnwrapInput();
  void AppendOutput(std::string_view bytes);
  void Send(std::string_view bytes);
  void SendReply(uint32_t call_id, const Status& status, std::string_view reply, std::string_view cells);

  const serve::Link link_;
  const RpcOptions& options_;
  RpcLogin login_;
  login::SaslServer* layer_ = nullptr;
  // If the header is refused, each call is told why.
  Status refusal_;
  Wakeup changed_{link_.loop};
  std::string wrapped_input_, input_;
  // It is in pieces, so that growing needs no second copy, and what has been sent is freed.
  std::deque<std::string> output_;
  size_t taken_ = 0, unsent_ = 0, running_calls_ = 0;
  serve::Reservation output_bytes_{link_.account, serve::Reservation::Use::kReply};
  serve::Reservation wrapped_bytes_{link_.account, serve::Reservation::Use::kStaging};
  serve::ReadQueue reads_{link_};
  // Since when the session has waited for the client without progress.
  std::optional<TimePoint> stalled_since_;
  bool takes_calls_ = true, expects_input_ = true;
  std::atomic<bool> is_closed_ = false;
};

}  // namespace tusk::tablets::hbase
