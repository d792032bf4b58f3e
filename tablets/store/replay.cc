#include "tablets/store/replay.h"

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "tablets/model/cell_key.h"
#include "tablets/store/checked_iterator.h"
#include "tablets/store/rocksdb_status.h"

namespace tusk::tablets {
namespace {

// This is the prefix of the empty row key, which no cell has. A server that takes the note for a deletion deletes nothing.
constexpr std::string_view kServerTimePrefix("\0\1", 2);

Status AddReplayNote(std::string_view prefix, std::string_view value, rocksdb::WriteBatchBase* batch) {
  ByteWriter note;
  note.Text(prefix);
  note.Text(value);
  return ToStatus(batch->PutLogData(note.view()));
}

class BatchReplay final : public rocksdb::WriteBatch::Handler {
 public:
  explicit BatchReplay(CellStore& store) : store_(store) {}

  rocksdb::Status PutCF(uint32_t, const rocksdb::Slice& key, const rocksdb::Slice& value) override {
    return pending_.Put(key, value);
  }
  rocksdb::Status DeleteCF(uint32_t, const rocksdb::Slice& key) override { return pending_.Delete(key); }
  rocksdb::Status DeleteRangeCF(uint32_t, const rocksdb::Slice& first, const rocksdb::Slice& last) override {
    return pending_.DeleteRange(first, last);
  }
  void LogData(const rocksdb::Slice& note) override { status_ = ApplyNote(View(note)); }
  bool Continue() override { return status_.ok(); }

  Status ApplyPending() {
    TUSK_TRY(status_);
    TUSK_TRY(store_.Apply(&pending_));
    pending_.Clear();
    return OkStatus();
  }

 private:
  Status ApplyNote(std::string_view note) {
    ByteReader in(note);
    const std::string_view prefix = in.Text(), value = in.Text();
    if (!in.AtEnd() || RowPrefixSize(prefix) == 0) return Corruption("a batch of the write-ahead log has a damaged deletion");
    if (prefix != kServerTimePrefix) return EmptySpan(prefix, value);
    if (value.size() != sizeof(int64_t)) return Corruption("a batch of the write-ahead log has a damaged time");
    store_.RaiseServerTime(static_cast<int64_t>(BigEndian(value)));
    return OkStatus();
  }

  Status EmptySpan(std::string_view prefix, std::string_view last_kept) {
    TUSK_TRY(ApplyPending());
    rocksdb::ReadOptions options;
    options.prefix_same_as_start = true;
    CheckedIterator cells(store_.database(), options);
    for (cells.Seek(std::max(prefix, last_kept)); cells.Valid() && cells.key().starts_with(prefix); cells.Next()) {
      if (View(cells.key()) != last_kept) TUSK_TRY(ToStatus(pending_.Delete(cells.key())));
    }
    return cells.status();
  }

  CellStore& store_;
  rocksdb::WriteBatch pending_;
  Status status_;
};

}  // namespace

Status NoteEmptySpan(std::string_view prefix, std::string_view last_kept, rocksdb::WriteBatchBase* batch) {
  return AddReplayNote(prefix, last_kept, batch);
}

Status NoteServerTime(int64_t time_us, rocksdb::WriteBatchBase* batch) {
  std::string time;
  AppendBigEndian(static_cast<uint64_t>(time_us), &time);
  return AddReplayNote(kServerTimePrefix, time, batch);
}

Status ReplayBatch(std::string batch, CellStore& store) {
  BatchReplay replay(store);
  TUSK_TRY(ToStatus(rocksdb::WriteBatch(std::move(batch)).Iterate(&replay)));
  return replay.ApplyPending();
}

}  // namespace tusk::tablets
