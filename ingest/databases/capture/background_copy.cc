#include "ingest/databases/capture/background_copy.h"

#include <algorithm>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"

namespace tusk::databases::capture {

BackgroundCopy::BackgroundCopy(std::unique_ptr<warehouse::Warehouse> warehouse, const std::string& subscription_id,
                               const SubscriptionOptions& options, SubscriptionState state,
                               std::unique_ptr<SourceSnapshot> snapshot, const std::vector<TableName>& tables, int64_t time_us)
    : warehouse_(std::move(warehouse)),
      start_(std::move(state)),
      time_us_(std::max(time_us, start_.time_us + 1)),
      spool_(tables),
      workspace_(*warehouse_, known_types_, indexes_),
      batch_({workspace_, subscription_id, options,
              [this](const TableName* table, int64_t rows) { return NoteProgress(table, rows); },
              [] { return Clock::System().WallMillis() * 1000; }},
             start_) {
  for (const TableName& table : tables) rows_[table] = 0;
  copied_ = std::async(std::launch::async, &BackgroundCopy::CopyTables, this, std::move(snapshot));
}

BackgroundCopy::~BackgroundCopy() {
  is_cancelled_ = true;
  if (copied_.valid()) copied_.wait();
}

// The snapshot ends on this thread. DDL at the source may wait for its locks, and the follower for that DDL.
Status BackgroundCopy::CopyTables(std::unique_ptr<SourceSnapshot> snapshot) {
  for (const auto& [table, rows] : rows_) TUSK_TRY(batch_.Copy(*snapshot, table, time_us_));
  return OkStatus();
}

Status BackgroundCopy::NoteProgress(const TableName* table, int64_t rows) {
  if (table != nullptr) rows_.at(*table) = rows;
  return is_cancelled_ ? Cancelled("the copy has been stopped") : OkStatus();
}

bool BackgroundCopy::HasEnded() const { return copied_.wait_for(std::chrono::seconds(0)) == std::future_status::ready; }

Status BackgroundCopy::CatchUp(const std::vector<ListedTable>& listed, SubscriptionState* state) {
  TUSK_TRY(copied_.get());
  TUSK_TRY(spool_.Replay(batch_));
  TUSK_TRY(batch_.Flush());
  for (const auto& [name, rows] : rows_) {
    const auto present = std::ranges::find(listed, name, &ListedTable::name);
    const bool exists = spool_.Has(name) && present != listed.end() && batch_.state().tables.contains(name);
    if (exists) TUSK_TRY(batch_.Revise(*present).status());
    if (exists && batch_.state().tables.at(name).revision == present->revision &&
        std::ranges::count(batch_.tables_to_copy(), name) == 0) {
      state->tables[name] = batch_.state().tables.at(name);
    } else {
      batch_.RetractChanges(name);
    }
  }
  state->changes += batch_.state().changes - start_.changes;
  return batch_.CheckInvariants();
}

}  // namespace tusk::databases::capture
