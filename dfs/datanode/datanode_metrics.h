// What a DataNode counts; the pages show it and Prometheus collects it.
//
// Thread: any. Owner: DataNode; the registry outlives it.
#pragma once

#include "common/observe/machine_metrics.h"
#include "common/observe/metrics.h"

namespace tusk::dfs::datanode {

struct DataNodeMetrics {
  explicit DataNodeMetrics(observe::Metrics& metrics);

  observe::Counter& bytes_written;
  observe::Counter& bytes_read;
  observe::Counter& bytes_copied;
  observe::Counter& blocks_received;
  observe::Counter& blocks_deleted;
  observe::Counter& blocks_recovered;
  observe::Counter& reads;
  observe::Counter& local_opens;  // replicas whose files were handed to readers on this machine
  observe::Counter& refused;      // requests without a good block token
  observe::Counter& copies_failed;
  observe::Counter& pipelines_failed;
  observe::Counter& checksum_errors;
  observe::Counter& corrupt_replicas;
  observe::Counter& scrubbed_bytes;
  observe::Counter& scrub_findings;
  observe::Counter& moved_bytes;
  observe::Counter& encoded_bytes;
  observe::Counter& decoded_bytes;
  observe::Counter& rebuilt_blocks;
  observe::Counter& degraded_reads;
  observe::Histogram& packet_seconds;  // from a packet's last byte to its place in the file
  observe::Histogram& sync_seconds;    // all syncs of one finalization
  observe::Histogram& read_seconds;    // from a request until its last byte is sent
  observe::Histogram& write_seconds;   // from a request until its block is on disk, here and below
  observe::Gauge& blocks;
  observe::Gauge& unfinished;
  observe::Gauge& used_bytes;
  observe::Gauge& remaining_bytes;
  observe::Gauge& failed_folders;
  observe::Gauge& slow_folders;
  observe::Gauge& connections;
  observe::MachineMetrics machine;
};

}  // namespace tusk::dfs::datanode
