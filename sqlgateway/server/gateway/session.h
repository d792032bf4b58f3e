// One client: shakes hands, then carries its messages to a worker and the answers back, and keeps its state between statements.
//
// An idle session has no worker and no buffer. While it has a worker, it holds back what one side sends faster than the other takes: no more is
// read until that is gone. What a worker has been sent is kept until the client has seen a byte of an answer, or the worker commits, so that another one
// can try again.
// Thread: the gateway's loop.
// Owner:  Gateway; handlers that are under way hold it too, and do nothing after its end.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "common/net/token.h"
#include "sqlgateway/server/gateway/activity.h"
#include "sqlgateway/server/gateway/client_socket.h"
#include "sqlgateway/server/gateway/handshake.h"
#include "sqlgateway/server/gateway/protocol_state.h"
#include "sqlgateway/server/gateway/worker.h"
#include "sqlgateway/server/gateway/worker_client.h"
#include "sqlgateway/server/gateway/workers.h"
#include "sqlgateway/values/protocol/session_state.h"

namespace tusk::sql::gateway {

// Large because it is one state machine between two sockets: what either side does decides what is read from the other.
class Session final : public WorkerClient, public std::enable_shared_from_this<Session> {
 public:
  struct Dependencies {
    SharedReadBuffer& buffer;
    Workers& workers;
    Handshake::Rules rules;
    std::shared_ptr<const net::TlsContext> tls;  // null: none
    std::string superuser;
    std::function<uint64_t()> next_attachment;
    std::function<void(int32_t process, uint32_t key)> cancel;
    std::function<std::optional<SqlError>(const std::string& user)>
        admit;                                      // why no further session of the user may begin; else it has begun
    std::function<void(const Activity&)> answered;  // a statement has ended
    std::function<void(Session&)> closed;           // last call
    // Runs `work` on another thread, and then `then` here. Returns false if too much is waiting.
    std::function<bool(std::function<void()> work, std::function<void()> then)> run_blocking;
  };
  Session(ClientSocket socket, int32_t process, uint32_t key, const Dependencies& dependencies);

  void Start();
  bool open() const { return phase_ == Phase::kOpen; }  // behind the handshake
  bool admitted() const { return admitted_; }           // as dependencies.admit has said, once
  bool busy() const { return open() && (protocol_state_.waiting() || waiting_); }
  bool Cancel();                    // the statement that runs or waits, if any
  void CancelAsClient();            // the same, or one that has come but was not read yet: its cancel may overtake it
  void End(const SqlError& error);  // tells it the client and closes
  void Close();
  void CheckPeer();  // of one that is busy: whether the client is still there
  // Whether a worker has been waiting for the client to read. What may have been committed is never cancelled.
  bool IsStalledSince(TimePoint time) const { return worker_ != nullptr && !committing_ && full() && full_since_ <= time; }
  void GiveUpWorker();  // of one that is stalled: its statement fails

  int32_t process() const { return process_; }
  uint32_t key() const { return key_; }
  TimePoint began() const { return began_; }
  const Worker* worker() const { return worker_.get(); }
  Activity activity() const;
  // The token with which the client has logged in, if any.
  const std::optional<net::Identity>& token() const { return token_; }

  uint64_t number() const override { return static_cast<uint64_t>(process_); }
  const std::string& user() const override { return activity_.user; }
  void OnWorker(std::shared_ptr<Worker> worker) override;
  void OnNoWorker(const SqlError& why) override;
  void OnAnswer(const Message& answer) override;
  void OnAnswerBytes(std::string_view bytes) override;
  bool full() const override { return !to_client_.empty() && !gives_up_; }
  bool OnSessionIdle(uint64_t consumed, std::string_view state) override;
  void OnProgress(uint64_t permille, uint64_t rows) override;
  void OnCommitting() override;
  void OnDrained() override { WaitToRead(); }
  void OnWorkerEnd() override;

 private:
  enum class Phase { kHandshake, kCheckingLogin, kOpen, kClosed };
  void WaitToRead();
  void OnReadable();
  void ContinueHandshake(std::string_view text);
  void OnHandshakeStep(Handshake::Next next, std::string out);
  void CheckLogin();
  void Open(std::string out);
  void ForwardToWorker(std::string_view text);
  // Processes the client's bytes that were read earlier and kept.
  void ProcessBufferedInput();
  // Handles the client's Terminate message.
  void OnTerminate();
  bool HasSentTerminate() const;
  MessageScanner::Verdict ClassifyMessage(const Message& message);
  void Attach(std::shared_ptr<Worker> worker);  // null: it must wait for one
  void DetachFromWorker(Worker& worker);
  void SendToWorker(std::string_view bytes);
  void Answer(const SqlError& error);
  void EndQuery();
  void Send(std::string_view bytes);
  void WaitToWrite(ClientSocket::Wait wait);

  ClientSocket socket_;
  const int32_t process_;
  const uint32_t key_;
  const Dependencies& dependencies_;
  const TimePoint began_;
  Phase phase_ = Phase::kHandshake;
  bool admitted_ = false;
  std::unique_ptr<Handshake> handshake_;
  std::optional<net::Identity> token_;
  ClientSocket::Wait read_needs_ = ClientSocket::Wait::kReadable;
  bool reading_ = false, writing_ = false;

  MessageScanner scanner_;
  std::string kept_;       // of the client, not done with
  std::string to_client_;  // that it does not take yet
  TimePoint full_since_;   // when that began to wait
  ProtocolState protocol_state_;
  std::string state_;  // an encoded SessionState, as of the last kSessionIdle
  Activity activity_;

  std::shared_ptr<Worker> worker_;
  uint64_t last_worker_ = 0;
  bool waiting_ = false;        // for a worker
  bool leaving_ = false;        // the client has gone, and what it has asked before is still done
  size_t discarded_bytes_ = 0;  // bytes of answers since then
  uint64_t attachment_ = 0;
  uint64_t sent_ = 0;         // messages since it was attached
  std::string retry_buffer_;  // those messages, for another worker
  bool can_retry_ = false;    // retry_buffer_ is whole, and the client has seen nothing
  int attempts_ = 0;
  bool cancelled_ = false, cancels_next_ = false;
  bool gives_up_ = false;            // its worker, whose answers are taken though the client reads none
  bool committing_ = false;          // the statement may have changed something
  std::optional<SqlError> refusal_;  // of the next message
};

}  // namespace tusk::sql::gateway
