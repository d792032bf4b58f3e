// One gRPC call, as its handler sees it. A client can send only as fast as the handler reads.
//
// Thread: the connection's loop. Header and IsCancelled may be used by any thread.
// Owner:  the session, and the coroutine that runs the handler.
#pragma once

#include <google/protobuf/message_lite.h>
#include <grpcpp/support/status.h>

#include <atomic>
#include <string>
#include <string_view>

#include "common/base/byte_codec.h"
#include "common/base/result.h"
#include "common/runtime/wakeup.h"
#include "common/serve/protocol.h"
#include "common/serve/read_queue.h"

namespace tusk::serve {

class GrpcSession;

// Clients retry UNAVAILABLE, so only errors that pass by themselves get that code.
grpc::Status ToGrpc(const Status& status);

class GrpcCall {
 public:
  GrpcCall(GrpcSession& session, int32_t stream);

  // Returns an empty text if the call has no such header.
  std::string_view Header(std::string_view name) const;
  std::string_view method() const { return Header(":path"); }
  // Whether the client has cancelled the call, has gone, or has passed its deadline.
  bool IsCancelled() const;
  const Link& link() const;
  ReadQueue& reads();
  // Whose share of the server's threads the call uses. The server's handler sets it.
  const std::string& user() const { return user_; }
  void set_user(std::string user) { user_ = std::move(user); }

  // Returns false after the last request. Errors: kDeadlineExceeded if none has begun within `patience`, after which the call
  // can go on. kUnavailable: the server stops.
  Task<Result<bool>> Read(std::string* message, Duration patience);
  // Reads the request of a call that has one.
  Task<Status> ReadRequest(google::protobuf::MessageLite* request);
  // Makes Read fail instead of waiting, also if it waits now.
  void StopReading();

  // If the client's share of memory has no room for the message, the call is cancelled and ends with UNAVAILABLE.
  void Send(std::string_view message);
  void Send(const google::protobuf::MessageLite& message);
  // Returns when the connection has taken nearly all replies. Errors: kCancelled.
  Task<Status> AwaitRoom();
  // Does both, for a thread other than the loop's.
  Status SendBlocking(const google::protobuf::MessageLite& message);

 private:
  friend class GrpcSession;

  void Receive(std::string_view bytes);
  std::string_view TakeInput(size_t max_bytes);
  Task<Status> AwaitInput(Duration patience);
  Task<Status> AwaitAdmission(size_t bytes);
  Task<Status> ReadBody(std::string* message, size_t length);
  Task<Status> Decompress(std::string* message);
  bool BeginMessage(size_t length);
  size_t unsent() const { return output_.size() - sent_; }
  void TakeOutput(size_t bytes, std::string* out);
  // Drops all but the first bytes of what is unsent.
  void CutOutput(size_t kept_bytes);
  void Cancel();

  GrpcSession& session_;
  const int32_t stream_;
  // Names and values in turn.
  ByteWriter headers_;
  std::string user_;
  TimePoint deadline_ = TimePoint::max(), last_sent_;
  std::atomic<bool> is_cancelled_ = false;
  Wakeup changed_;

  std::string input_;
  size_t taken_ = 0;
  // While a request is incomplete, its bytes go here directly.
  std::string* body_ = nullptr;
  size_t missing_bytes_ = 0;
  bool has_all_input_ = false, stops_reading_ = false, discards_input_ = false;

  std::string output_;
  // The second is what remains of a message that is partly sent.
  size_t sent_ = 0, rest_of_message_ = 0;
  bool has_sent_headers_ = false, has_ended_ = false;
  std::optional<grpc::Status> status_;
  Reservation request_bytes_, reply_bytes_;
};

}  // namespace tusk::serve
