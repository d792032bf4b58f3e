// The sorted output of a map task on the local disk: spills while it runs, in the end one output with a segment for each reducer.
//
// A spill is already in the final form (docs/developing/formats/map-output.md): a map that spilled once only renames it, or has it in the
// process's pack. More spills are merged, at most kFanIn at a time. Values of one key are folded where the job has a combiner.
// Durability: none; the output is complete when Finish returns.
// Thread: one.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/storage/disk.h"
#include "mapreduce/map/record_arena.h"
#include "mapreduce/shuffle/segment.h"
#include "mapreduce/shuffle/segment_writer.h"
#include "mapreduce/shuffle/spare_files.h"
#include "mapreduce/task/combiner.h"
#include "mapreduce/task/output_pack.h"
#include "mapreduce/task/place_text.h"

namespace tusk::mr {

class MapOutput {
 public:
  static constexpr size_t kFanIn = 64;
  struct Options {
    storage::Disk* disk = nullptr;
    std::string directory;
    const SpareFiles* spares = nullptr;  // null: every file is a new one
    OutputPack* pack = nullptr;          // null: small outputs have files of their own too
    uint32_t partitions = 1;
    const Combiner* combiner = nullptr;  // null: none
    KeyWriter write_key = nullptr;       // for the report of a failure in Combine
    BlockCodec codec = BlockCodec::kNone;
    size_t fan_in = kFanIn;
  };
  struct Counts {
    uint64_t spills = 0;
    uint64_t spilled_records = 0;
    uint64_t combine_in = 0;
    uint64_t combine_out = 0;
  };
  // The records of a spill that belong to one partition, or to one range of its keys.
  struct Batch {
    std::vector<RecordRef> refs;
    uint64_t digest = 0;  // of the records as emitted; used when nothing is folded
  };

  // Returns the batch with this number, which is then written and emptied. Batches are numbered by partition and then by key, and
  // all records of a key are in one batch.
  using BatchSource = std::function<Batch&(size_t)>;

  struct Finished {
    std::vector<SegmentInfo> partitions;
    uint32_t pack = 0;   // number of the pack it is in; 0: output.seg in the directory
    uint64_t begin = 0;  // in that file
  };

  explicit MapOutput(Options options) : options_(std::move(options)) {}

  // Sorts and writes. `bytes`: of the records. `fold`: batches may hold several records of a key (false: a combine table made
  // them unique).
  Status Spill(const BatchSource& batches, size_t batches_per_partition, const char* base, uint64_t bytes, bool fold);
  // A record that no buffer holds: a spill of its own.
  Status SpillLarge(uint32_t partition, std::string_view key, std::string_view value);
  // Merges, and puts the output into its place.
  Result<Finished> Finish();
  const Counts& counts() const { return counts_; }

 private:
  struct SpillFile {
    std::string path;
    uint64_t begin = 0, end = 0;
    bool packed = false;
    std::vector<SegmentInfo> partitions;
    std::unique_ptr<storage::File> own;  // while it is written
  };
  Result<storage::File*> NewFile(SpillFile* spill, uint64_t bytes);
  // Of the first segment: the index comes before it.
  uint64_t FirstSegment(const SpillFile& spill) const { return spill.begin + IndexBytes(options_.partitions); }
  Status Complete(SegmentWriter& writer, storage::File& file, SpillFile* spill);
  Status MergeSpills(size_t first, size_t count);
  // Returns the digest of what it wrote.
  Result<uint64_t> WriteBatch(Batch& batch, const char* base, bool fold, SegmentWriter& writer);
  // Writes one record for each key of the sorted references, and returns the digest.
  Result<uint64_t> WriteFolded(const std::vector<RecordRef>& refs, const char* base, SegmentWriter& writer);

  const Options options_;
  std::vector<SpillFile> spills_;
  uint32_t next_name_ = 0;
  Counts counts_;
};

}  // namespace tusk::mr
