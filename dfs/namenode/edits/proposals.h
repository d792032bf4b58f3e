// The edits that this leader has proposed and that are not applied yet, each with the request that waits for its answer.
//
// An edit is encoded once. The same bytes go to the log and to the other members, and are read in place when they are applied.
// Thread: namespace loop.
// Owner:  the core. Nobody may wait when it is destroyed.
#pragma once

#include <capnp/message.h>
#include <kj/array.h>

#include <array>
#include <boost/asio/associated_cancellation_slot.hpp>
#include <boost/asio/associated_executor.hpp>
#include <boost/asio/async_result.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/post.hpp>
#include <deque>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

#include "common/base/result.h"
#include "common/runtime/task.h"
#include "dfs/namenode/edits/edit_codec.h"
#include "dfs/namenode/edits/replicated_log.h"
#include "dfs/namenode/records/records.h"

namespace tusk::dfs::namenode {

// What a mutation came to, as its coroutine is resumed with it: the answer itself, where Apply has left it. Valid until that
// coroutine waits again: moving answers about cost as much as looking up what they say.
class [[nodiscard]] Answered {
 public:
  explicit Answered(const Answer& answer) : answer_(&answer) {}
  bool ok() const { return answer_->status.ok(); }
  Status status() const { return answer_->status; }
  const Answer& value() const { return *answer_; }
  operator Status() const { return status(); }  // NOLINT(google-explicit-constructor): for TUSK_CO_TRY

 private:
  const Answer* answer_;
};

class Proposals {
 public:
  explicit Proposals(ReplicatedLog& log) : log_(log) {}

  // A mutation is appended and then awaited at once, with no coroutine in between. Its version must be kEditVersion.
  // kNotLeader: this member does not lead. kResourceExhausted: the entry is larger than the log takes.
  Status Append(capnp::MessageBuilder& edit);
  // `handler`, of void(Answered), gets the answer when the edit that was appended last is committed and applied. It gets
  // OutcomeUnknown() if this member stops or loses the lead before.
  template <class Handler>
  void Await(Handler&& handler) {
    pending_.back().waiter = std::make_unique<WaiterOf<std::decay_t<Handler>>>(std::forward<Handler>(handler));
  }
  static Status OutcomeUnknown();
  // For what is known at once: a handler that ran inside its own initiation would nest, one operation of a loop in the other.
  template <class Handler>
  static void CompleteLater(Handler handler, Answer answer) {
    const auto executor = asio::get_associated_executor(handler);
    asio::post(executor,
               [handler = std::move(handler), answer = std::move(answer)]() mutable { std::move(handler)(Answered(answer)); });
  }
  // Both in one, for what is not asked thousands of times a second.
  Task<Result<Answer>> Propose(capnp::MessageBuilder& edit);
  // Zeroed room to build a message in, for one at a time: MallocMessageBuilder leaves it zeroed.
  kj::ArrayPtr<capnp::word> scratch() { return kj::arrayPtr(scratch_.data(), scratch_.size()); }

  // Edits are accepted between Open and Close. Close answers all who wait with OutcomeUnknown(), because the next leader may still
  // commit their edits.
  void Open() { open_ = true; }
  void Close();
  bool is_open() const { return open_; }

  // Whether entry `index` is the oldest of these edits.
  bool IsOldest(coordination::LogIndex index) const { return !pending_.empty() && pending_.front().index == index; }
  // Whether the oldest edit is a single segment, which needs no checks when it is read.
  bool OldestIsFlat() const { return pending_.front().one_segment; }
  // The oldest edit was applied.
  void AnswerOldest(const Answer& answer);

  size_t waiting() const { return pending_.size(); }

 private:
  // A coroutine that waits for its entry. It is resumed at once: a post for each would cost more than applying the
  // entry.
  class Waiter {
   public:
    virtual ~Waiter() = default;
    virtual void Set(Answered answer) = 0;
  };
  // Invariant: the slot names this waiter only while the handler is here.
  template <class Handler>
  class WaiterOf final : public Waiter {
   public:
    explicit WaiterOf(Handler handler) : handler_(std::move(handler)) {
      auto slot = asio::get_associated_cancellation_slot(*handler_);
      if (slot.is_connected()) slot.assign([this](asio::cancellation_type) { Cancel(); });
    }

    void Set(Answered answer) override {
      if (!handler_) return;
      asio::get_associated_cancellation_slot(*handler_).clear();
      Handler handler = *std::exchange(handler_, std::nullopt);
      std::move(handler)(answer);
    }

   private:
    // Resumes, later.
    void Cancel() {
      if (!handler_) return;
      CompleteLater(*std::exchange(handler_, std::nullopt), AnswerOf(OutcomeUnknown()));
    }

    std::optional<Handler> handler_;  // none: does not wait any more
  };
  struct Pending {
    coordination::LogIndex index = 0;
    bool one_segment = true;
    std::unique_ptr<Waiter> waiter = {};  // none: nobody waits
  };

  ReplicatedLog& log_;
  bool open_ = false;
  std::deque<Pending> pending_;
  std::array<capnp::word, 128> scratch_{};  // most entries fit: no allocation
};

}  // namespace tusk::dfs::namenode
