#include "tablets/store/cell_store.h"

#include <rocksdb/convenience.h>
#include <rocksdb/listener.h>
#include <rocksdb/version.h>

#include <algorithm>
#include <set>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "tablets/model/cell_key.h"
#include "tablets/model/limits.h"
#include "tablets/store/checked_iterator.h"
#include "tablets/store/rocksdb_status.h"
#include "tablets/store/store_options.h"
#include "tablets/store/write_refusal.h"

namespace tusk::tablets {
namespace {

uint64_t UnflushedMemtables(rocksdb::DB& database) {
  uint64_t count = 0;
  return database.GetIntProperty(rocksdb::DB::Properties::kNumImmutableMemTable, &count) ? count : 0;
}

class StallListener final : public rocksdb::EventListener {
 public:
  explicit StallListener(std::atomic<bool>& is_stalled) : is_stalled_(is_stalled) {}
  void OnStallConditionsChanged(const rocksdb::WriteStallInfo& stall) override {
    is_stalled_ = stall.condition.cur != rocksdb::WriteStallCondition::kNormal;
  }

 private:
  std::atomic<bool>& is_stalled_;
};

// When RocksDB 7.8 recovers from a background error, it enables the deletion of files, whoever has disabled it.
Status CheckHasLiveFiles(const wire::Checkpoint& checkpoint, const std::vector<std::string>& live_files) {
  std::set<std::string> captured;
  for (const wire::Checkpoint::File& file : checkpoint.files()) captured.insert("/" + file.rocksdb_name());
  for (const std::string& name : live_files) {
    if (name.ends_with(".sst") && !captured.contains(name))
      return Unavailable("a compaction replaced a table file while a checkpoint was taken; try again");
  }
  return OkStatus();
}

// The 8 bytes after a common prefix, as a number.
uint64_t NumberAfter(std::string_view row, size_t common) {
  std::string bytes(row.substr(common, 8));
  bytes.resize(8, '\0');
  return BigEndian(bytes);
}

}  // namespace

StoreResources::StoreResources(std::shared_ptr<dfs::FileSystem> file_system, const Clock& server_clock, std::string server,
                               size_t cache_bytes, size_t write_buffer_bytes)
    : dfs(std::move(file_system)),
      clock(server_clock),
      expiry_clock(server_clock),
      file_names(std::move(server)),
      options(SharedOptions(cache_bytes, write_buffer_bytes)) {}

std::pair<std::string, std::string> KeyBounds(const KeyRange& range) {
  return {RowPrefix(range.start), range.end.empty() ? std::string(kMaxRowKeyBytes + 1, '\xff') : RowPrefix(range.end)};
}

Result<std::unique_ptr<CellStore>> CellStore::Open(StoreResources& resources, const std::string& table_directory,
                                                   TableSource table, const KeyRange& range, const wire::Checkpoint& checkpoint) {
  std::unique_ptr<CellStore> store(new CellStore(resources.expiry_clock));
  store->server_time_us_ = checkpoint.server_time_us();
  store->files_ = std::make_shared<TabletFiles>(resources.dfs, table_directory, resources.file_names);
  TUSK_TRY(store->files_->Restore(checkpoint));
  store->env_ = rocksdb::NewCompositeEnv(store->files_);
  store->garbage_ = std::make_shared<GarbageFilterFactory>(std::move(table), resources.expiry_clock);
  store->garbage_->KeepOnly(range);

  rocksdb::Options options = resources.options;
  options.listeners.push_back(std::make_shared<StallListener>(store->is_stalled_));
  options.env = store->env_.get();
  options.compaction_filter_factory = store->garbage_;
  if (const auto schema = store->table()) AdaptToTable(*schema, &options);
  options.create_if_missing = checkpoint.manifest_name().empty();
  rocksdb::DB* database = nullptr;
  TUSK_TRY(ToStatus(rocksdb::DB::Open(options, TabletFiles::kDatabase, &database)));
  store->database_.reset(database);
  // Listeners are not told of a stall that exists from the start.
  store->is_stalled_ = true;
  uint64_t is_stopped = 0, delayed_rate = 0;
  database->GetIntProperty(rocksdb::DB::Properties::kIsWriteStopped, &is_stopped);
  database->GetIntProperty(rocksdb::DB::Properties::kActualDelayedWriteRate, &delayed_rate);
  if (is_stopped == 0 && delayed_rate == 0) store->is_stalled_ = false;
  return store;
}

CellStore::~CellStore() {
  // The compaction filter reads the database, so it must end first.
  if (database_ != nullptr) rocksdb::CancelAllBackgroundWork(database_.get(), true);
}

Status CellStore::CheckWritable() const {
  const Status problem = files_->write_problem();
  if (problem.ok()) return OkStatus();
  rocksdb::ColumnFamilyMetaData files;
  database_->GetColumnFamilyMetaData(&files);
  // The other half is left for the writes and flushes that are under way.
  if (UnflushedMemtables(*database_) < kStopAtMemtables / 2 && files.levels[0].files.size() < kStopAtLevel0Files / 2) {
    return OkStatus();
  }
  return WriteRefusal("nothing was written, because the tablet server cannot write the table's files", problem);
}

Status CellStore::Apply(rocksdb::WriteBatch* batch) {
  rocksdb::WriteOptions options;
  options.disableWAL = true;
  return ToStatus(database_->Write(options, batch));
}

// RocksDB repeats a failed flush by itself, and each further one would add a memtable.
Status CellStore::CheckFlushable() const { return UnflushedMemtables(*database_) > 0 ? files_->write_problem() : OkStatus(); }

Status CellStore::Flush() {
  TUSK_TRY(CheckFlushable());
  rocksdb::FlushOptions options;
  options.allow_write_stall = true;
  return ToStatus(database_->Flush(options));
}

Result<wire::Checkpoint> CellStore::Capture(HeldFiles* held) {
  TUSK_TRY(ToStatus(database_->DisableFileDeletions()));
  const auto capture = [&]() -> Result<wire::Checkpoint> {
    std::vector<std::string> files;
    uint64_t manifest_bytes = 0;
    TUSK_TRY(ToStatus(database_->GetLiveFiles(files, &manifest_bytes, false)));
    const auto manifest = std::ranges::find_if(files, [](const std::string& name) { return name.starts_with("/MANIFEST-"); });
    if (manifest == files.end()) return Internal("RocksDB lists no manifest");
    TUSK_ASSIGN(wire::Checkpoint captured, files_->Capture(manifest->substr(1), manifest_bytes, held));
    TUSK_TRY(CheckHasLiveFiles(captured, files));
    return captured;
  };
  Result<wire::Checkpoint> checkpoint = capture();
  if (checkpoint.ok()) checkpoint->set_server_time_us(server_time_us_);
#if ROCKSDB_MAJOR >= 9
  TUSK_TRY(ToStatus(database_->EnableFileDeletions()));
#else
  TUSK_TRY(ToStatus(database_->EnableFileDeletions(/*force=*/false)));
#endif
  return checkpoint;
}

Status CellStore::Compact(bool is_major) {
  using Last = rocksdb::BottommostLevelCompaction;
  rocksdb::CompactRangeOptions options;
  options.exclusive_manual_compaction = false;
  options.bottommost_level_compaction = is_major ? Last::kForceOptimized : Last::kSkip;
  return ToStatus(database_->CompactRange(options, nullptr, nullptr));
}

void CellStore::RaiseServerTime(int64_t time_us) {
  int64_t known_us = server_time_us_;
  while (known_us < time_us) {
    if (server_time_us_.compare_exchange_weak(known_us, time_us)) return;
  }
}

uint64_t CellStore::Bytes(const KeyRange& range) const {
  const auto [first, last] = KeyBounds(range);
  return BytesBetween(first, last);
}

wire::TabletUsage CellStore::Usage(const KeyRange& range) const {
  const auto [first, last] = KeyBounds(range);
  rocksdb::ColumnFamilyMetaData files;
  database_->GetColumnFamilyMetaData(&files);
  uint64_t memory_bytes = 0;
  database_->GetIntProperty(rocksdb::DB::Properties::kCurSizeAllMemTables, &memory_bytes);
  wire::TabletUsage usage;
  usage.set_files(files.file_count);
  usage.set_file_bytes(BytesBetween(first, last, false));
  usage.set_memory_bytes(memory_bytes);
  return usage;
}

uint64_t CellStore::OwnBytes(const KeyRange& range) const { return Bytes(range) + BytesBetween("", RowPrefix("")); }

uint64_t CellStore::BytesBetween(const std::string& first_key, const std::string& last_key, bool with_memory) const {
  const rocksdb::Range keys(first_key, last_key);
  rocksdb::SizeApproximationOptions options;
  options.include_memtables = with_memory;
  uint64_t bytes = 0;
  return database_->GetApproximateSizes(options, database_->DefaultColumnFamily(), &keys, 1, &bytes).ok() ? bytes : 0;
}

std::optional<std::string> CellStore::MiddleRow(const KeyRange& range) const {
  const auto [first_key, last_key] = KeyBounds(range);
  const rocksdb::Slice lower(first_key), upper(last_key);
  rocksdb::ReadOptions options;
  options.total_order_seek = true;
  options.iterate_lower_bound = &lower;
  options.iterate_upper_bound = &upper;
  CheckedIterator cells(*database_, options);
  // An empty result means that there is no such row, or that it cannot be read.
  const auto row_here = [&] {
    const std::optional<CellKeyParts> cell = cells.Valid() ? SplitCellKey(View(cells.key())) : std::nullopt;
    return cell ? RowOfPrefix(cell->row_prefix) : std::string();
  };
  cells.SeekToFirst();
  const std::string first = row_here();
  cells.SeekToLast();
  std::string low = first, high = row_here();
  if (first.empty() || high <= first) return std::nullopt;

  // Each step moves one bound to a row on its side of the middle, so long common prefixes cost nothing.
  const uint64_t half = Bytes(range) / 2;
  for (int step = 0; step < 200; ++step) {
    const auto common = static_cast<size_t>(std::ranges::mismatch(low, high).in1 - low.begin());
    const uint64_t from = NumberAfter(low, common), to = NumberAfter(high, common);
    if (to - from < 2) break;
    std::string probe = low.substr(0, common);
    AppendBigEndian(from + (to - from) / 2, &probe);
    const bool is_before_middle = Bytes({range.start, probe}) < half;
    is_before_middle ? cells.Seek(RowPrefix(probe)) : cells.SeekForPrev(RowPrefix(probe));
    std::string row = row_here();
    if (row <= low || row >= high) break;
    (is_before_middle ? low : high) = std::move(row);
  }
  return high;
}

}  // namespace tusk::tablets
