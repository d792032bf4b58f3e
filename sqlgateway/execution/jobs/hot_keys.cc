#include "sqlgateway/execution/jobs/hot_keys.h"

#include <algorithm>
#include <set>

#include "sqlgateway/storage/tables/row_count.h"

namespace tusk::sql::jobs {

std::map<size_t, std::vector<uint64_t>> PlacesToSample(const std::vector<tables::DataFile>& files) {
  uint64_t all = 0;
  for (const tables::DataFile& file : files) all += tables::RowsOf(file);
  const uint64_t distance = std::max((all + kSamplePlaces - 1) / kSamplePlaces, kSampleRows);
  std::map<size_t, std::vector<uint64_t>> places;
  uint64_t next = 0;  // counted from the first row of the file at hand
  for (size_t file = 0; file < files.size(); ++file) {
    const uint64_t rows = tables::RowsOf(files[file]);
    for (; next < rows; next += distance) places[file].push_back(next);
    next -= rows;
  }
  return places;
}

std::vector<uint64_t> HotHashes(const KeySample& sample, uint32_t tasks) {
  constexpr size_t kFewestRows = 16;  // fewer may meet by chance
  struct Seen {
    size_t rows = 0;
    std::set<size_t> places;
  };
  std::map<uint64_t, Seen> seen;
  size_t all = 0;
  for (size_t place = 0; place < sample.size(); ++place) {
    all += sample[place].size();
    for (const uint64_t hash : sample[place]) {
      Seen& key = seen[hash];
      ++key.rows;
      key.places.insert(place);
    }
  }
  std::vector<uint64_t> hot;
  for (const auto& [hash, key] : seen) {
    if (key.rows >= kFewestRows && key.rows * 2 * tasks > all && (key.places.size() > 1 || sample.size() == 1))
      hot.push_back(hash);
  }
  return hot;
}

std::string TaskOfHash(const std::string& hash, uint32_t tasks, const JoinSkew& skew, uint32_t instead) {
  const std::string usual = hash + " % " + std::to_string(tasks);
  if (skew.empty()) return usual;
  const auto branch = [&](const std::string& value, const auto& hot) {
    std::string list;
    for (const uint64_t one : hot) list += (list.empty() ? "" : ", ") + std::to_string(one) + "::UBIGINT";
    return list.empty() ? "" : " WHEN " + value + " IN (" + list + ") THEN " + std::to_string(instead);
  };
  return "CASE" + branch(hash, skew.hashes) + branch(usual, skew.partitions) + " ELSE " + usual + " END";
}

}  // namespace tusk::sql::jobs
