// The steps of a load, whatever its rows are: into a pending stream, and one commit.
//
// Recovery: the state is stored before the first row, before the commit and after it. It stays, since nobody can know whether the
//           caller has heard of the end: the same load once more is told that it was done.
// Thread:   one.
#pragma once

#include "common/storage/disk.h"
#include "ingest/client/ingest_client.h"

namespace tusk::sql::load {

struct LoadSteps {
  std::string table;
  std::string identity;    // the same one stands for the same rows
  std::string state_file;  // empty: none
  bool can_repeat = true;  // `add_rows` gives the same rows each time, so those that have arrived need not be sent again
  bool again = false;
  std::function<Status(RowWriter&)> add_rows;
  std::function<Status(const std::vector<RowError>&)> refused;  // the failure that ends it
};

struct LoadResult {
  int64_t rows = 0;
  int64_t rows_before = 0;   // of them: sent by an earlier run
  int64_t dead_letters = 0;  // of those sent by this one
  bool was_done = false;
};

Result<LoadResult> LoadOnce(const IngestClient& client, storage::Disk& disk, const LoadSteps& steps);

}  // namespace tusk::sql::load
