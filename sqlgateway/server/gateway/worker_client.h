// The interface through which the worker pool and a worker call back whoever uses the worker: a session, or the compactor.
//
// Thread: the gateway's loop.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "sqlgateway/server/gateway/messages.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::gateway {

class Worker;

class WorkerClient {
 public:
  virtual ~WorkerClient() = default;
  virtual uint64_t number() const = 0;
  virtual const std::string& user() const = 0;

  // Its turn has come, or no worker can be started.
  virtual void OnWorker(std::shared_ptr<Worker> worker) = 0;
  virtual void OnNoWorker(const SqlError& why) = 0;

  // From the worker that serves it:
  virtual void OnAnswer(const Message& answer) = 0;  // one for the client begins; its bytes follow
  virtual void OnAnswerBytes(std::string_view bytes) = 0;
  virtual bool full() const = 0;  // the client takes no more for now; Worker::Resume follows
  virtual bool OnSessionIdle(uint64_t consumed, std::string_view state) = 0;  // true: needs the worker no more
  virtual void OnProgress(uint64_t permille, uint64_t rows) = 0;
  virtual void OnCommitting() = 0;  // from here on nobody else may try the statement again
  virtual void OnDrained() = 0;     // the worker takes more again, see Worker::full
  virtual void OnWorkerEnd() = 0;
};

}  // namespace tusk::sql::gateway
