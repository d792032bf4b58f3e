// What SQL sessions and their gateway do with tables: transactions on one or two of them, compaction, vacuum, and three kinds of
// reads, each checked against the history.
//
// Errors: a step may fail for any reason that the faults give it. Thread: one of the client's.
#pragma once

#include <functional>

#include "tests/faults/simulation/tables/stored_tables.h"

namespace tusk::sim {

class SqlClient {
 public:
  SqlClient(StoredTables& tables, std::function<void()> promised)
      : tables_(tables), run_(tables.run()), promised_(std::move(promised)) {}
  Status Step();

 private:
  Status Transact();
  Status Compact(const std::string& table);
  Status Read(const std::string& table);
  Status ReadAtOneMoment();
  Status ReadDfsSnapshot();
  Status MoveInForeignFile(const std::string& table);
  void Linger();

  StoredTables& tables_;
  TableRun& run_;
  const std::function<void()> promised_;
};

}  // namespace tusk::sim
