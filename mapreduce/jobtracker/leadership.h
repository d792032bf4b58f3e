// Everything that a JobTracker has only while it leads, for one term: the engine, its orders, its work on the DFS, and the methods
// for clients. All of it is dropped when the term ends. The next leader derives it again from the job table and the TaskTrackers.
//
// Thread: jobtracker loop.
// Owner:  JobMaster and the requests under way. Its tasks() are cancelled and awaited before it is destroyed.
#pragma once

#include <functional>
#include <string>

#include "coordination/master/master_group.h"
#include "mapreduce/jobtracker/admin_service.h"
#include "mapreduce/jobtracker/history_keeper.h"
#include "mapreduce/jobtracker/pages.h"
#include "mapreduce/jobtracker/service.h"
#include "mapreduce/jobtracker/shell.h"

namespace tusk::mr::jobtracker {

// What all terms of one process share.
struct MasterContext {
  LoopThread& loop;
  const Clock& clock;
  // For calls to the DFS.
  WorkerPool& pool;
  rpc::Client& client;
  coordination::MasterGroup& group;
  JobAccess& access;
  Figures& figures;
  JobFinisher::FileSystemSource source = {};
  // Its epoch is 0.
  Engine::Options engine = {};
  Service::Options service = {};
  HistoryKeeper::Options history = {};
  // Returns ok if a NameNode accepts connections. It blocks for a moment.
  std::function<Status()> reach_namenode = {};
  AdminService::DataNodeSource datanodes = {};
};

class Leadership {
 public:
  // The table has all entries up to `applied`, which are all of the earlier terms.
  Leadership(const MasterContext& context, Term term, JobTable& table, LogIndex applied);

  // `known` are the TaskTrackers that have reported to this member, which are asked to register at once.
  void Begin(const TrackerTable& known);

  Engine& engine() { return engine_; }
  Shell& shell() { return shell_; }
  Service& service() { return service_; }
  AdminService& admin() { return admin_; }
  TaskGroup& tasks() { return tasks_; }
  // Whether the DFS has answered in this term.
  bool is_staging_prepared() const { return is_staging_prepared_; }

 private:
  JobFinisher::Listener ListenToFinisher();
  Task<void> Announce(std::string tracker, net::Endpoint endpoint);
  Task<void> KeepHistoryForever();
  Task<void> KeepStagingOpen();
  Status SweepStaging();

  const MasterContext& context_;
  // The middle part of the ids of this term's jobs.
  const uint64_t identifier_;
  TaskGroup tasks_;
  Engine engine_;
  TrackerLinks links_;
  JobFinisher finisher_;
  Shell shell_;
  HistoryKeeper keeper_;
  Service service_;
  AdminService admin_;
  bool is_staging_prepared_ = false;
};

}  // namespace tusk::mr::jobtracker
