// gRPC's side of a connection. nghttp2 does all of HTTP/2: frames, header compression, flow control and pings.
//
// gRPC's own server is not used, because an empty call costs it more than a whole read costs here. Clients do use its library.
// Invariants: a stream has whole messages and then a status, or else it is reset.
// Thread: the connection's loop.
#pragma once

#include <memory>
#include <unordered_map>
#include <vector>

#include "common/grpc/call.h"

struct nghttp2_session;

namespace tusk::serve {

struct GrpcOptions {
  std::function<Task<grpc::Status>(GrpcCall*)> handler;
  size_t max_request_bytes = 4 << 20;
  // A client holds further calls back.
  uint32_t max_calls_per_connection = 1000;
  // How long a client may pause within a request, or not read a reply. `on_stall` returns the status for the second case.
  Duration stall_timeout = std::chrono::minutes(1);
  std::function<grpc::Status()> on_stall = [] {
    return grpc::Status(grpc::ABORTED, "the client has stopped reading its replies");
  };
  const Clock* clock = &Clock::System();
};

class GrpcSession final : public Protocol, public std::enable_shared_from_this<GrpcSession> {
 public:
  // The options must outlive it.
  GrpcSession(Link link, const GrpcOptions& options);
  ~GrpcSession() override;

  bool WantsInput() const override;
  void Receive(std::string_view bytes) override;
  void TakeOutput(std::string* out) override;
  bool IsFinished() const override;
  void Tick(TimePoint now) override;
  void Drain() override;
  void Close() override;

 private:
  friend class GrpcCall;
  struct Callbacks;

  static constexpr uint32_t kStreamWindow = 128 << 10;

  const Link& link() const { return link_; }
  const GrpcOptions& options() const { return options_; }
  TimePoint Now() const { return options_.clock->Now(); }
  void OpenWindow(int32_t stream, size_t bytes);
  void WidenWindow(int32_t stream, size_t missing_bytes);
  void ResumeOutput(GrpcCall& call);

  static Task<void> Serve(std::shared_ptr<GrpcSession> session, std::shared_ptr<GrpcCall> call);
  void Start(std::shared_ptr<GrpcCall> call);
  // Cancels the handler, and drops the replies that have not begun to leave. The status follows the one that has.
  void EndEarly(GrpcCall& call, grpc::Status status);
  // Ends a stream that has nothing left to send.
  void SendStatus(GrpcCall& call, const grpc::Status& status);
  void Reset(GrpcCall& call, uint32_t http2_error);
  void CheckTimeouts(GrpcCall& call, TimePoint now);

  const Link link_;
  const GrpcOptions& options_;
  ReadQueue reads_{link_};
  const TimePoint opened_ = Now();
  nghttp2_session* http2_ = nullptr;
  std::unordered_map<int32_t, std::shared_ptr<GrpcCall>> calls_;
  // Handlers start after nghttp2 has returned, when small requests are complete.
  std::vector<std::shared_ptr<GrpcCall>> arrived_;
  size_t running_handlers_ = 0;
  std::string* out_ = nullptr;
  bool has_greeted_ = false, is_draining_ = false, has_failed_ = false;
};

}  // namespace tusk::serve
