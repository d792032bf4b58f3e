// Compacts the small files of tables in the background. It uses a worker only while no session waits for one, and works on one
// table at a time, with the privileges of the table's owner.
//
// It gives way: to sessions that begin a transaction, whose changes to the same files would collide with it, and to whoever commits first.
// At intervals it also surveys all tables, and then vacuums those that need it. That work does not give way to sessions.
// Thread: the gateway's loop. Owner: Gateway, beyond its workers.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "sqlgateway/server/gateway/workers.h"

namespace tusk::sql::gateway {

class Compactor final : public WorkerClient {
 public:
  Compactor(Workers& workers, std::function<uint64_t()> next_attachment)
      : workers_(workers), next_attachment_(std::move(next_attachment)) {}

  void Note(CompactionCandidate table) { (IsSurveying() ? due_ : tables_).insert(std::move(table)); }
  void Survey(std::string superuser) {
    if (due_.empty()) due_.insert({"", "", std::move(superuser)});
  }
  // Once a second; `idle`: no session has a statement or a transaction.
  void Check(bool idle);
  void Yield();

  uint64_t number() const override { return UINT64_MAX; }  // sessions count up from 1
  const std::string& user() const override { return now_.owner; }
  void OnWorker(std::shared_ptr<Worker> worker) override;
  void OnNoWorker(const SqlError&) override { worker_ = nullptr; }
  void OnAnswer(const Message& answer) override;
  void OnAnswerBytes(std::string_view) override {}
  bool full() const override { return false; }
  bool OnSessionIdle(uint64_t consumed, std::string_view state) override;
  void OnProgress(uint64_t, uint64_t) override {}
  void OnCommitting() override {}
  void OnDrained() override {}
  void OnWorkerEnd() override { worker_ = nullptr; }

 private:
  bool IsSurveying() const { return worker_ != nullptr && now_.name.empty(); }

  Workers& workers_;
  const std::function<uint64_t()> next_attachment_;
  std::set<CompactionCandidate> tables_;
  // One without a name stands for the survey.
  std::set<CompactionCandidate> due_;
  bool is_due_ = false;
  CompactionCandidate now_;
  std::shared_ptr<Worker> worker_;  // null: none is at work
};

}  // namespace tusk::sql::gateway
