// Copies each record into the bucket of its key range (key_buckets.h). A spill takes the buckets in order. It reads one from front
// to back, which brings it into the cache, sorts references to its records, and writes the records in that order. Sorting a whole
// partition at once would miss the cache for each record.
#include "mapreduce/map/collector.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "mapreduce/map/key_buckets.h"
#include "mapreduce/records/staged_records.h"

namespace tusk::mr {
namespace {

constexpr uint64_t kMaxSortedRecordBytes = uint64_t{1} << 30;
constexpr size_t kKeySampleBytes = 512 << 10;      // of the first records, whose keys decide the buckets
constexpr size_t kMaxKeyBuckets = 128;             // the cache must hold the place where each one continues
constexpr size_t kSortBytesPerBucket = 512 << 10;  // a small buffer has fewer buckets
constexpr size_t kOpenPiecesBytes = 8 << 20;       // for all buckets together, when partitions are divided
constexpr size_t kLookupsAtOnce = 16;
constexpr size_t kScanAheadBytes = 1024;

class SortCollector final : public Collector {
 public:
  explicit SortCollector(CollectorOptions options)
      : options_(Checked(std::move(options))), output_(options_.output), arena_(options_.sort_bytes) {}

  Status Drain(std::span<const char> staged, uint64_t records) override {
    counts_.records += records;
    if (!ranges_) {
      if (sample_.size() + staged.size() <= std::min<uint64_t>(kKeySampleBytes, options_.sort_bytes / 16)) {
        sample_.append(staged.data(), staged.size());
        return OkStatus();
      }
      TUSK_TRY(EndSample(std::min<uint64_t>(kMaxKeyBuckets, options_.sort_bytes / kSortBytesPerBucket)));
    }
    return AddAll(staged);
  }

  Result<MapOutput::Finished> Finish() override {
    if (!ranges_) TUSK_TRY(EndSample(1));
    if (records_ > 0) TUSK_TRY(Spill());
    return output_.Finish();
  }

  CollectorCounts counts() const override {
    CollectorCounts counts = counts_;
    counts.combine_in = output_.counts().combine_in;
    counts.combine_out = output_.counts().combine_out;
    counts.spilled_records = output_.counts().spilled_records;
    counts.spills = output_.counts().spills;
    return counts;
  }

 private:
  // A range of the arena.
  struct Piece {
    uint64_t begin = 0, end = 0;
  };
  struct Bucket {
    uint64_t begin = 0, at = 0, end = 0;  // the open piece, which is filled up to `at`
    uint64_t digest = 0;
    std::vector<Piece> filled;
  };

  struct Record {
    std::string_view key, value;
    uint64_t key_hash = 0;
  };

  static CollectorOptions Checked(CollectorOptions options) {
    options.output.partitions = options.partitioner->partitions();
    return options;
  }

  // Chooses the buckets, and adds the records that were held back for that.
  Status EndSample(size_t max_buckets) {
    const std::string sample = std::move(sample_);
    std::vector<std::vector<uint64_t>> prefixes(options_.output.partitions);
    for (StagedRecords it(sample); max_buckets > prefixes.size() && it.Next();) {
      prefixes[options_.partitioner->Of(it.key(), Hash64(it.key()))].push_back(KeyPrefix(it.key()));
    }
    ranges_.emplace(std::move(prefixes), max_buckets);
    buckets_.resize(ranges_->size());
    // A quarter of the memory may be lost to open pieces.
    const uint64_t open_bytes = ranges_->per_partition() > 1 ? kOpenPiecesBytes : UINT64_MAX;
    piece_bytes_ = std::clamp<size_t>(std::min(options_.sort_bytes / 4, open_bytes) / buckets_.size(), 256, 256 << 10);
    return AddAll(sample);
  }

  [[gnu::flatten]] Status AddAll(std::span<const char> staged) {
    std::array<Record, kLookupsAtOnce> records;
    std::array<KeyBuckets::Lookup, kLookupsAtOnce> lookups;
    StagedRecords it(staged);
    for (size_t count = kLookupsAtOnce; count == kLookupsAtOnce;) {
      for (count = 0; count < kLookupsAtOnce && it.Next(); ++count) {
        const uint64_t key_hash = Hash64(it.key());
        records[count] = {it.key(), it.value(), key_hash};
        lookups[count].partition = options_.partitioner->Of(it.key(), key_hash);
        lookups[count].prefix = KeyPrefix(it.key());
      }
      ranges_->Find({lookups.data(), count});
      for (size_t i = 0; i < count; ++i) TUSK_TRY(Add(records[i], lookups[i].partition, buckets_[lookups[i].bucket]));
    }
    return OkStatus();
  }

  Status Add(const Record& record, uint32_t partition, Bucket& bucket) {
    const size_t bytes = kRecordHead + record.key.size() + record.value.size();
    counts_.bytes += bytes - kRecordHead;
    if (bucket.end - bucket.at < bytes || !HasRoom(0)) [[unlikely]] {
      TUSK_ASSIGN(const bool fits, MakeRoom(bucket, bytes));
      if (!fits) return output_.SpillLarge(partition, record.key, record.value);
    }
    char* const at = arena_.base() + bucket.at;
    PutRecord(at, record.key, record.value);
    // The processor does not follow so many streams by itself.
    __builtin_prefetch(at + bytes + 64, 1);
    __builtin_prefetch(at + bytes + 128, 1);
    bucket.digest += RecordHash(record.key_hash, record.value);
    bucket.at += bytes;
    ++records_;
    return OkStatus();
  }

  // References count too, because all records may fall into one bucket.
  bool HasRoom(size_t bytes) const { return arena_.used() + bytes + (records_ + 1) * sizeof(RecordRef) <= options_.sort_bytes; }

  // Spills if it must. Returns false if even the empty arena cannot hold the record.
  [[gnu::noinline]] Result<bool> MakeRoom(Bucket& bucket, size_t bytes) {
    if (bytes > kMaxSortedRecordBytes) {
      return ResourceExhausted("a record of " + std::to_string(bytes) + " bytes is beyond the limit of 1 GiB; emit smaller ones");
    }
    if (OpenPiece(bucket, bytes)) return true;
    if (records_ == 0) return false;
    TUSK_TRY(Spill());
    return OpenPiece(bucket, bytes);
  }

  bool OpenPiece(Bucket& bucket, size_t bytes) {
    const size_t wanted = std::max(piece_bytes_, bytes);
    const size_t size = wanted <= arena_.left() ? wanted : bytes;
    if (!HasRoom(size)) return false;
    ClosePiece(bucket);
    bucket.begin = bucket.at = arena_.Take(size);
    bucket.end = bucket.begin + size;
    return true;
  }

  static void ClosePiece(Bucket& bucket) {
    if (bucket.at > bucket.begin) bucket.filled.push_back({bucket.begin, bucket.at});
    bucket.begin = bucket.at = bucket.end = 0;
  }

  // Empties the bucket into `batch_`.
  MapOutput::Batch& TakeBatch(Bucket& bucket) {
    ClosePiece(bucket);
    for (const Piece& piece : bucket.filled) {
      for (uint64_t at = piece.begin; at < piece.end;) {
        const char* const record = arena_.base() + at;
        __builtin_prefetch(record + kScanAheadBytes);
        __builtin_prefetch(record + kScanAheadBytes + 64);
        const std::string_view key = RecordKey(record);
        batch_.refs.push_back(MakeRef(key, at));
        at += kRecordHead + key.size() + RecordValue(record).size();
      }
    }
    bucket.filled.clear();
    batch_.digest = std::exchange(bucket.digest, 0);
    return batch_;
  }

  Status Spill() {
    const auto take = [this](size_t bucket) -> MapOutput::Batch& { return TakeBatch(buckets_[bucket]); };
    TUSK_TRY(output_.Spill(take, ranges_->per_partition(), arena_.base(), arena_.used(), true));
    arena_.Clear();
    records_ = 0;
    return OkStatus();
  }

  const CollectorOptions options_;
  MapOutput output_;
  RecordArena arena_;
  std::string sample_;                // staged records, until the buckets are chosen
  std::optional<KeyBuckets> ranges_;  // empty until then
  std::vector<Bucket> buckets_;
  size_t piece_bytes_ = 0;
  MapOutput::Batch batch_;
  uint64_t records_ = 0;  // in the arena
  CollectorCounts counts_;
};

}  // namespace

std::unique_ptr<Collector> MakeSortCollector(CollectorOptions options) {
  return std::make_unique<SortCollector>(std::move(options));
}

std::unique_ptr<Collector> MakeCollector(CollectorOptions options) {
  const Combiner* combiner = options.output.combiner;
  if (combiner != nullptr && combiner->fixed_value_bytes() > 0) return MakeCombineCollector(std::move(options));
  return MakeSortCollector(std::move(options));
}

}  // namespace tusk::mr
