#include "sqlgateway/server/gateway/metastore_call.h"

#include <future>

#include "sqlgateway/values/protocol/session_state.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql::gateway {
namespace {

class MetastoreCall final : public WorkerClient {
 public:
  MetastoreCall(const WorkerAccess& access, const std::string& user, const std::string& call)
      : access_(access), user_(user), call_(call) {}

  std::future<Result<std::string>> reply() { return reply_.get_future(); }
  void Begin() {
    attachment_ = access_.next_attachment();
    if (auto worker = access_.workers.Acquire(*this, 0)) OnWorker(std::move(worker));
  }
  void End() {
    access_.workers.Forget(*this);
    if (worker_ != nullptr) std::exchange(worker_, nullptr)->Clear(1, false);
  }

  // The highest bit keeps it apart from the numbers of sessions.
  uint64_t number() const override { return attachment_ | uint64_t{1} << 63; }
  const std::string& user() const override { return user_; }
  void OnWorker(std::shared_ptr<Worker> worker) override {
    worker_ = std::move(worker);
    worker_->Serve(*this, attachment_, Encode(SessionState{.user = user_}));
    worker_->Send(EncodeMessage(link::kMetastoreCall, call_));
  }
  void OnNoWorker(const SqlError& why) override { Finish(ToStatus(why)); }
  void OnAnswer(const Message& answer) override {
    if (answer.type == link::kMetastoreReply || answer.type == link::kMetastoreError) {
      is_error_ = answer.type == link::kMetastoreError;
      body_begin_ = announced_ + kHeadBytes;
      body_size_ = answer.size;
    }
    announced_ += kHeadBytes + answer.size;
  }
  void OnAnswerBytes(std::string_view bytes) override { answers_ += bytes; }
  bool full() const override { return false; }
  bool OnSessionIdle(uint64_t /*consumed*/, std::string_view /*state*/) override {
    answers_.erase(0, body_begin_).resize(body_size_);
    if (is_error_) {
      Finish(ToStatus(
          DecodeSqlError(answers_).value_or(SqlError{std::string(sqlstate::kInternal), "the SQL worker has not answered"})));
    } else {
      Finish(std::move(answers_));
    }
    return true;
  }
  void OnProgress(uint64_t /*permille*/, uint64_t /*rows*/) override {}
  void OnCommitting() override {}
  void OnDrained() override {}
  void OnWorkerEnd() override {
    Finish(Refuse(sqlstate::kCrashed, "the SQL worker has ended during the call",
                  "Check whether a change has been made, and repeat the call."));
  }

 private:
  void Finish(Result<std::string> reply) {
    worker_ = nullptr;
    reply_.set_value(std::move(reply));
  }

  const WorkerAccess& access_;
  const std::string &user_, &call_;
  uint64_t attachment_ = 0;
  std::shared_ptr<Worker> worker_;
  // All messages of the worker, among which may be notices.
  std::string answers_;
  size_t announced_ = 0, body_begin_ = 0, body_size_ = 0;
  bool is_error_ = true;
  std::promise<Result<std::string>> reply_;
};

}  // namespace

Result<std::string> CallWorker(const WorkerAccess& access, const std::string& user, const std::string& call,
                               const std::function<bool()>& is_abandoned) {
  MetastoreCall pending(access, user, call);
  std::future<Result<std::string>> reply = pending.reply();
  access.loop.Post([&pending] { pending.Begin(); });
  bool is_ready = false;
  do {
    is_ready = reply.wait_for(std::chrono::milliseconds(200)) == std::future_status::ready;
  } while (!is_ready && !is_abandoned());
  access.loop.CallBlocking([&pending] {
    pending.End();
    return true;
  });
  return is_ready ? reply.get() : Refuse(sqlstate::kCancelled, "the call was abandoned");
}

}  // namespace tusk::sql::gateway
