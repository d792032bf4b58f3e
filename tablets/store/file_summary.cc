#include "tablets/store/file_summary.h"

#include <map>

#include "tablets/model/cell_key.h"
#include "tablets/store/rocksdb_status.h"

namespace tusk::tablets {
namespace {

constexpr char kSummaryProperty[] = "tusk.tablets.summary";

class FileSummarizer final : public rocksdb::TablePropertiesCollector {
 public:
  const char* Name() const override { return kSummaryProperty; }
  rocksdb::UserCollectedProperties GetReadableProperties() const override { return {}; }

  rocksdb::Status AddUserKey(const rocksdb::Slice& key, const rocksdb::Slice& value, rocksdb::EntryType type,
                             rocksdb::SequenceNumber, uint64_t) override {
    const std::optional<CellKeyParts> cell = type == rocksdb::kEntryPut ? SplitCellKey(View(key)) : std::nullopt;
    if (!cell) return rocksdb::Status::OK();
    Sums& sums = families_[cell->generation];
    if (sums.bytes == 0) sums.name = cell->family;
    const size_t bytes = key.size() + value.size();
    sums.bytes += bytes;
    sums.weighted_us += __int128_t{cell->timestamp} * bytes;
    return rocksdb::Status::OK();
  }

  rocksdb::Status Finish(rocksdb::UserCollectedProperties* properties) override {
    wire::FileSummary summary;
    for (const auto& [generation, sums] : families_) {
      wire::FileSummary::Family& family = *summary.add_families();
      family.set_name(sums.name);
      family.set_generation(generation);
      family.set_bytes(sums.bytes);
      family.set_mean_us(static_cast<int64_t>(sums.weighted_us / sums.bytes));
    }
    (*properties)[kSummaryProperty] = summary.SerializeAsString();
    return rocksdb::Status::OK();
  }

 private:
  struct Sums {
    std::string name;
    uint64_t bytes = 0;
    __int128_t weighted_us = 0;
  };

  std::map<uint32_t, Sums> families_;
};

class FileSummarizerFactory final : public rocksdb::TablePropertiesCollectorFactory {
 public:
  const char* Name() const override { return kSummaryProperty; }
  rocksdb::TablePropertiesCollector* CreateTablePropertiesCollector(Context) override { return new FileSummarizer; }
};

}  // namespace

std::shared_ptr<rocksdb::TablePropertiesCollectorFactory> NewFileSummarizer() {
  return std::make_shared<FileSummarizerFactory>();
}

bool HasManyExpiredCells(const rocksdb::TableProperties& file, const Table& table, int64_t now_us) {
  const auto property = file.user_collected_properties.find(kSummaryProperty);
  wire::FileSummary summary;
  if (property == file.user_collected_properties.end() || !summary.ParseFromString(property->second)) return false;
  uint64_t expired_bytes = 0, other_bytes = 0;
  for (const wire::FileSummary::Family& stored : summary.families()) {
    const Family* const family = table.FindFamily(stored.name(), stored.generation());
    const bool has_expired =
        family != nullptr ? family->IsGarbage(0, stored.mean_us(), now_us) : table.WasDropped(stored.name(), stored.generation());
    (has_expired ? expired_bytes : other_bytes) += stored.bytes();
  }
  return expired_bytes > 0 && expired_bytes >= other_bytes;
}

}  // namespace tusk::tablets
