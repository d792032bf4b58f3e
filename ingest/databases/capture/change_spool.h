// The changes that tables get while their copy runs in the background. They wait in a local temporary file.
//
// Recovery: none, because the copy starts again. Errors: kIoError, and those of the sink. Thread: one.
#pragma once

#include <cstdio>
#include <memory>
#include <set>
#include <vector>

#include "ingest/databases/capture/change_source.h"

namespace tusk::databases::capture {

enum class ChangeKind : uint8_t { kInsert, kUpdate, kDelete, kUpsert, kDeleteIfExists, kTruncate };

class ChangeSpool {
 public:
  explicit ChangeSpool(const std::vector<TableName>& tables) : tables_(tables.begin(), tables.end()) {}

  // Whether the table's copy and these changes add up to the source's table.
  bool Has(const TableName& table) const { return tables_.contains(table); }
  void Abandon(const TableName& table) { tables_.erase(table); }

  Status Add(ChangeKind kind, int64_t time_us, const SourceTable& table, Row old_row, Row row);
  // Nothing can be added afterwards.
  Status Replay(ChangeSink& sink);

 private:
  std::set<TableName> tables_;
  // A record names one of these by its index.
  std::vector<SourceTable> shapes_;
  std::unique_ptr<FILE, int (*)(FILE*)> file_{nullptr, std::fclose};
  uint64_t records_ = 0;
};

}  // namespace tusk::databases::capture
