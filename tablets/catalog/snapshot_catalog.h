// One server's reads and changes of the snapshots in the catalog (docs/developing/formats/tablets.md).
//
// Invariants: all records of a snapshot are removed in one transaction, and its id is never used again.
// Errors:     as in catalog.h. kNotFound means that the snapshot has been removed.
// Thread:     any.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "coordination/client/native_client.h"
#include "tablets/protocol/snapshots.pb.h"

namespace tusk::tablets {

struct StoredLease {
  wire::SnapshotLease record;
  int32_t version = 0;
};

class SnapshotCatalog {
 public:
  SnapshotCatalog(coordination::NativeClient& client, std::string server) : client_(client), server_(std::move(server)) {}

  // Creates the parent of all snapshots, if there is none.
  Status CreateRoot();
  Status Begin(const std::string& snapshot, const wire::SnapshotLease& lease);
  // The keys are the ids of tablets.
  Status AddCheckpoints(const std::string& snapshot, const std::map<std::string, wire::Checkpoint>& checkpoints);
  Status Complete(const std::string& snapshot, const wire::SnapshotLease& lease, const wire::SnapshotLayout& layout);
  // kAborted: the lease no longer has this version.
  Status UpdateLease(const std::string& snapshot, const StoredLease& lease);
  // With a version other than -1, it fails with kAborted if the lease has been extended.
  Status Remove(const std::string& snapshot, int32_t lease_version = -1);

  Result<std::vector<std::string>> List();
  Result<StoredLease> ReadLease(const std::string& snapshot);
  Result<wire::SnapshotLayout> ReadLayout(const std::string& snapshot);
  Result<wire::Checkpoint> ReadCheckpoint(const std::string& snapshot, const std::string& tablet);

 private:
  Result<std::vector<std::string>> ListChildren(const std::string& path);

  coordination::NativeClient& client_;
  const std::string server_;
};

}  // namespace tusk::tablets
