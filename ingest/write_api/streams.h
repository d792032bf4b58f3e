// The write streams of one table, and what each request does to each kind of them: BigQuery's state table.
//
// Decide changes nothing; Apply does, with the record that Decide has given, or that the log has. Thread: values.
#pragma once

#include <map>
#include <optional>
#include <variant>
#include <vector>

#include "ingest/write_api/refusal.h"
#include "ingest/write_api/rows/pack_rows.h"
#include "sqlgateway/storage/rowlog/record.h"

namespace tusk::sql::ingest {

using rowlog::StreamId;
using rowlog::StreamType;

struct Create {
  StreamId stream;
  StreamType type = StreamType::kCommitted;
};
struct Get {
  StreamId stream;
};
struct Append {
  StreamId stream;
  std::optional<int64_t> offset;
  PackedBatch rows;
  SchemaPtr schema{};  // that they were packed for
};
struct Finalize {
  StreamId stream;
};
struct Flush {
  StreamId stream;
  int64_t offset = 0;  // of the last row
};
struct Commit {
  std::vector<StreamId> streams;
};
using Request = std::variant<Create, Get, Append, Finalize, Flush, Commit>;

struct Answer {
  std::optional<Refusal> refusal{};
  int64_t number = 0;                           // Append: the offset; Finalize: how many rows; Commit: its time
  rowlog::Stream stream{};                      // Create, Get
  std::map<StreamId, Refusal> stream_errors{};  // Commit: then none is committed
  SchemaPtr schema{};                           // the table's, unless it could not be read
};

class Streams {
 public:
  static constexpr size_t kMaxEnded = 100'000;  // that are remembered, for clients that repeat a request

  explicit Streams(size_t max_active) : max_active_(max_active) {}

  struct Decision {
    Answer answer;
    std::optional<rowlog::Record> record{};  // with a view into the request
  };
  Decision Decide(const Request& request, int64_t now_ms) const;
  void Apply(const rowlog::Record& record, rowlog::Position frame);

  // These hold once a segment has begun with All.
  void ForgetUnusedSince(int64_t time_ms);
  void ForgetHiddenRows();  // and their streams: the table no longer takes them

  std::vector<rowlog::Record> All() const;
  std::vector<rowlog::Extent> HiddenRows() const;  // that may become visible yet
  size_t size() const { return streams_.size(); }
  size_t active() const { return active_; }

 private:
  const rowlog::Stream* Find(StreamId id) const;
  Decision On(const Create& create, int64_t now_ms) const;
  Decision On(const Get& get, int64_t now_ms) const;
  Decision On(const Append& append, int64_t now_ms) const;
  Decision On(const Finalize& finalize, int64_t now_ms) const;
  Decision On(const Flush& flush, int64_t now_ms) const;
  Decision On(const Commit& commit, int64_t now_ms) const;
  template <class Change>
  void Update(StreamId id, int64_t time_ms, const Change& change);
  template <class Condition>
  void ForgetIf(const Condition& condition);

  size_t max_active_;
  size_t active_ = 0;
  std::map<StreamId, rowlog::Stream> streams_;
};

Refusal NoSuchStream(const std::string& name);

}  // namespace tusk::sql::ingest
