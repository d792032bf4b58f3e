// A flow at work: one thread takes records into the spool, another sends them, so that a cluster that hangs holds up no source.
//
// Errors: what may pass (a cluster that is away, a full disk) is logged and tried again; the rest ends the flow, and Report has it.
// Thread: any. The destructor waits for both threads, and so for a request that hangs: who cannot wait ends the process, which
//         loses nothing that the spool has.
#pragma once

#include <condition_variable>
#include <map>
#include <mutex>
#include <thread>

#include "common/observe/metrics.h"
#include "ingest/collect/delivery.h"
#include "ingest/collect/spool_writer.h"

namespace tusk::collect {

class Flow {
 public:
  struct Options {
    FlowSettings settings;
    std::string folder, host;
    bool once = false;
    std::chrono::milliseconds patience{0};      // of a flow that is to end, with a DFS or disk that takes nothing
    std::optional<sql::IngestClient> ingest{};  // for a flow with a table
  };
  static Result<std::unique_ptr<Flow>> Start(Options options, std::shared_ptr<dfs::FileSystem> files, observe::Metrics& metrics);
  ~Flow();

  // Reads no more; ends when what it has read is in closed files.
  void Stop();
  void AwaitEnd(TimePoint deadline);

  struct Report {
    uint64_t records = 0, unparsed = 0, refused = 0, sent_bytes = 0;  // since the start
    uint64_t spool_bytes = 0;
    Status blocked_by{};    // why records wait now
    Status last_warning{};  // the last, about a file, a connection or records that do not fit
    bool ended = false;     // with `blocked_by`: in failure
  };
  Report report() const;
  const std::string& name() const { return options_.settings.name; }

 private:
  Flow(Options options, std::shared_ptr<dfs::FileSystem> files, observe::Metrics& metrics);
  Status Open();
  void Take();
  void Send();
  void ReportWarning(const Status& what);
  void Warn(const Status& what);

  const Options options_;
  const std::shared_ptr<dfs::FileSystem> files_;
  observe::Counter &records_, &unparsed_, &refused_, &sent_bytes_, &failures_;
  observe::Gauge& spool_bytes_;
  std::unique_ptr<Spool> spool_;
  std::unique_ptr<Source> source_;

  mutable std::mutex mutex_;
  std::condition_variable changed_;
  bool stopping_ = false, all_read_ = false, ended_ = false;
  uint64_t steps_ = 0;  // of both threads: what the other may wait for
  Status read_status_, send_status_, last_warning_;
  std::map<std::string, TimePoint> warned_;  // of late
  std::thread reader_, sender_;
};

}  // namespace tusk::collect
