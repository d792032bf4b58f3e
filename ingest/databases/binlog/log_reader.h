// Divides the events of the binary log into transactions, and delivers those that commit, each once and in order.
//
// An XA transaction is logged when it is prepared. Its events are kept in memory, and delivered when its XA COMMIT is read.
// Errors: kNotFound if the log cannot continue the position; kCorruption; those of TableChanges. None can be recovered from.
// Thread: one.
#pragma once

#include "ingest/databases/binlog/position.h"
#include "ingest/databases/binlog/table_changes.h"

namespace tusk::databases::binlog {

class LogReader {
 public:
  // The events must begin with the format description of the file that holds `position.start()`.
  LogReader(LogPosition position, TableChanges& changes)
      : position_(std::move(position)), read_(position_.start()), changes_(changes) {}

  // Takes the next event, with its header and checksum.
  Status Take(std::string_view bytes, capture::ChangeSink& sink);

  bool in_transaction() const { return begin_.has_value(); }
  // Until this is true, it is not known whether the log was reset.
  bool has_checked_start() const { return has_checked_start_; }
  const LogPosition& position() const { return position_; }

 private:
  struct KeptEvent {
    Event header;
    std::string body;
  };
  struct PreparedTransaction {
    std::string xid;
    GtidSet read_before;
    std::vector<KeptEvent> events{};
    size_t bytes = 0;
    // It did not fit into memory, and its events were dropped.
    bool is_too_large = false;
  };

  Status Dispatch(const Event& event, capture::ChangeSink& sink);
  Status CheckFile(std::string_view earlier_transactions);
  Status BeginTransaction(const Event& event, capture::ChangeSink& sink);
  Status TakeQuery(const Event& event);
  // Keeps, skips or delivers an event that may change tables.
  Status TakeChange(const Event& event);
  Status Deliver(const Event& event);
  Status DeliverPrepared(const PreparedTransaction& prepared);
  Status EndPrepare(bool is_one_phase);
  Status EndPrepared(const Statement& statement);
  Status EndTransaction();

  LogPosition position_;
  // This is behind the position while delivered transactions are read again for the sake of a prepared one.
  GtidSet read_;
  TableChanges& changes_;
  bool has_checksum_ = false, has_checked_start_ = false;
  // These are from the format description of a file whose list of earlier transactions is still to come.
  std::optional<Event> file_header_;
  std::vector<PreparedTransaction> prepared_;
  size_t prepared_bytes_ = 0;

  // The rest belongs to the current transaction.
  std::optional<GtidEvent> begin_;
  bool is_replay_ = false;
  std::optional<PreparedTransaction> preparing_;
};

}  // namespace tusk::databases::binlog
