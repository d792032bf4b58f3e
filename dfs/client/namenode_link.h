// Requests to the NameNode, for blocking callers: one loop thread and one multiplexed connection to each NameNode in use, started at
// the first request (a process may fork before). Requests follow the leader of a group. Mutations carry a CallerId, so that a
// repeated request executes once, also when another NameNode gets the repetition.
//
// Errors: the NameNode's own; kUnavailable when no leader can be reached within the timeout; kCorruption for a reply that does not
// decode. Thread: any but its own loop. Owner: ClientContext.
#pragma once

#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>

#include "common/rpc/leader_client.h"
#include "common/runtime/task_group.h"
#include "dfs/client/file_system.h"
#include "dfs/client/recorded_requests.h"
#include "dfs/client/request_ids.h"
#include "dfs/protocol/methods.h"
#include "dfs/protocol/pipeline_repair.h"

namespace tusk::dfs {

class NameNodeLink {
 public:
  // How a request treats a NameNode in safe mode: a stream in the middle of a file always waits.
  enum class SafeMode { kAsConfigured, kWait, kRefuse };

  explicit NameNodeLink(ClientOptions options);
  ~NameNodeLink();

  // A read; `fill` finds the caller filled in, where the request has one. `decode` takes the reply's reader and returns a value.
  template <class Req, class Rep, class Fill, class Decode>
  auto Ask(const rpc::Method<Req, Rep>& method, Fill fill, Decode decode)
      -> Result<std::invoke_result_t<Decode, typename Rep::Reader>> {
    return Send(
        method,
        [&](auto request) {
          if constexpr (requires { request.initCaller(); }) FillPlace(request.initCaller());
          fill(request);
          if (ReadSet* const reads = ReadSet::Current()) RecordRequest<Req>(*reads, watches_, request.asReader());
        },
        std::move(decode), SafeMode::kAsConfigured);
  }

  // A mutation; `fill` finds the caller filled in.
  template <class Req, class Rep, class Fill, class Decode>
  auto Change(const rpc::Method<Req, Rep>& method, Fill fill, Decode decode, SafeMode safe_mode = SafeMode::kAsConfigured)
      -> Result<std::invoke_result_t<Decode, typename Rep::Reader>> {
    ReadSet::MarkIncomplete();
    const RequestIds::Ticket ticket = ids_.Begin();
    auto result = Send(
        method,
        [&](auto request) {
          FillCaller(request.initCaller(), ticket);
          fill(request);
        },
        std::move(decode), safe_mode);
    ids_.End(ticket.sequence);
    return result;
  }
  template <class Req, class Rep, class Fill>
  Status Change(const rpc::Method<Req, Rep>& method, Fill fill, SafeMode safe_mode = SafeMode::kAsConfigured) {
    return Change(
               method, std::move(fill), [](auto) { return std::monostate(); }, safe_mode)
        .status();
  }

  // Has a file closed that this client could not finish, at what its replicas have: else nobody could write it before the
  // client's lease ends. Tries for a moment only.
  void GiveUp(InodeId file);

  // The client and its place, without a sequence: for reads and lease renewal.
  void FillPlace(wire::CallerId::Builder caller) const;
  // Runs on the loop, and returns the repairs that these blocks need.
  Task<Result<std::vector<PipelineRepair>>> RenewLease(std::vector<BlockId> open_blocks);
  LoopThread& loop();  // starts it
  const ClientOptions& options() const { return options_; }

 private:
  template <class Req, class Rep, class Fill, class Decode>
  auto Send(const rpc::Method<Req, Rep>& method, Fill fill, Decode decode, SafeMode safe_mode)
      -> Result<std::invoke_result_t<Decode, typename Rep::Reader>> {
    try {
      rpc::CallOptions call = CallOptionsNow(safe_mode);
      const auto begun = std::chrono::steady_clock::now();
      auto reply = ClientFor(method.id).CallBlocking(method, fill, call);
      while (!reply.ok() && (AwaitBlockReports(reply.status(), begun) || ExtendFirstContact(reply.status(), begun, &call))) {
        reply = ClientFor(method.id).CallBlocking(method, fill, call);
      }
      const Code code = reply.status().code();
      if (!reply.ok() && code != Code::kNotFound && code != Code::kNotADirectory) ReadSet::MarkIncomplete();
      if (!reply.ok()) return Explained(std::move(reply).status());
      answered_.store(true, std::memory_order_relaxed);
      if (ReadSet::Current() != nullptr) RecordReply<Rep>(**reply);
      return decode(**reply);
    } catch (const std::exception& e) {  // Cap'n Proto refuses a malformed message by throwing
      ReadSet::MarkIncomplete();
      return Corruption("the reply of the NameNode at " + Addresses() + " to " + std::string(method.name) +
                        " cannot be decoded: " + e.what());
    }
  }

  const rpc::LeaderClient& Started();
  rpc::LeaderClient ClientFor(uint16_t method);
  std::string Addresses() const;
  rpc::CallOptions CallOptionsNow(SafeMode safe_mode) const;
  // A client that does not wait out safe mode still gives a NameNode that has just started a few seconds. Pauses and returns true
  // if the request is to be repeated.
  bool AwaitBlockReports(const Status& failure, std::chrono::steady_clock::time_point begun) const;
  // The short deadline of a first request is for a NameNode that is not there. If a request has used it up although a NameNode
  // runs, this gives `call` the rest of the client's timeout, and returns true.
  bool ExtendFirstContact(const Status& failure, std::chrono::steady_clock::time_point begun, rpc::CallOptions* call);
  Status Explained(Status status) const;  // adds the address to "cannot be reached"
  void FillCaller(wire::CallerId::Builder caller, const RequestIds::Ticket& ticket) const;

  const ClientOptions options_;
  RequestIds ids_;
  std::atomic<bool> answered_{false};
  std::once_flag start_;
  std::unique_ptr<LoopThread> loop_;
  std::unique_ptr<rpc::Client> client_;
  std::optional<rpc::LeaderClient> leader_;
  std::shared_ptr<WatchSession> watches_;
  // With dfs.standby_reads, reads go to a NameNode that is chosen at random, and anew at intervals.
  std::mutex reader_mutex_;
  std::optional<rpc::LeaderClient> reader_;
  std::chrono::steady_clock::time_point choose_reader_at_;
};

}  // namespace tusk::dfs
