// The reads of one connection wait here, in the order of their arrival, until its share of memory has room for their replies.
//
// Thread: the connection's loop.
#pragma once

#include <functional>
#include <list>

#include "common/runtime/wakeup.h"
#include "common/serve/protocol.h"
#include "common/serve/read_pacer.h"

namespace tusk::serve {

class ReadQueue {
 public:
  // One read. It must last until its reply is counted in the connection's account.
  class Turn {
   public:
    explicit Turn(ReadQueue& queue) : queue_(queue) {}
    ~Turn();
    Turn(const Turn&) = delete;

    // Errors: kCancelled.
    Task<Status> Await(std::function<bool()> is_cancelled);
    void set_reply_bytes(size_t bytes) { reply_bytes_ = bytes; }

   private:
    ReadQueue& queue_;
    size_t reply_bytes_ = 0;
    bool has_begun_ = false;
  };

  // The link must outlive it.
  explicit ReadQueue(const Link& link) : link_(link), pacer_(link.account->share()) {}

 private:
  bool TryBegin() { return pacer_.TryBegin(link_.account->reply_bytes()); }
  void WakeFirst();

  const Link& link_;
  ReadPacer pacer_;
  std::list<Wakeup> waiting_;
};

}  // namespace tusk::serve
