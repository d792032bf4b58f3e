// The protocol state of a session. It tracks which responses the client still expects, so that the gateway can send them itself
// if the worker dies.
//
// Each query (Q), function call (F) and Sync (S) is answered by ReadyForQuery, and after an error all up to the next Sync is skipped, except that
// a worker that takes a COPY's data ignores Syncs until the data's end.
// Source: PostgreSQL 15, "Message Flow". Thread: values.
#pragma once

#include <string>
#include <string_view>

namespace tusk::sql::gateway {

class ProtocolState {
 public:
  // Records a message that the client sends to a worker.
  void OnRequest(char type);
  // Records a message that is sent to the client. `transaction` is used only for ReadyForQuery.
  void OnResponse(char type, char transaction);

  bool waiting() const { return !pending_.empty(); }
  // Whether a round will end without a further word of the client.
  bool in_round() const { return !copying_ && pending_.find_first_of("QS") != pending_.npos; }
  bool skipping() const { return skipping_; }
  char transaction() const { return transaction_; }

  // What the client must hear when nobody answers what it has asked: this message once for each round, and the ends of the rounds. An open
  // transaction has then failed.
  std::string Fail(std::string_view error);
  std::string EndSkipping();  // at a Sync

 private:
  // In order: x for messages before their Sync, S, Q (or F), c for an end of COPY data that came before it was asked for.
  std::string pending_;
  char transaction_ = 'I';
  bool copying_ = false, skipping_ = false;
};

}  // namespace tusk::sql::gateway
