#include "sqlgateway/tools/pig/runtime/warnings.h"

#include <algorithm>
#include <map>
#include <mutex>
#include <span>
#include <tuple>
#include <utility>

#include "common/base/byte_codec.h"
#include "mapreduce/io/line_reader.h"

namespace tusk::sql::pig {
namespace {

struct ProcessWarnings {
  std::mutex mutex;
  std::map<std::tuple<std::string, std::string, uint64_t, uint64_t>, Warning> by_split;
};

ProcessWarnings& WarningsOfProcess() {
  static ProcessWarnings warnings;
  return warnings;
}

// Returns the largest sum over splits that do not overlap. They are given in the order of their offsets.
uint64_t CountInFile(std::span<const Warning> splits) {
  // The entry of a split is the result for it and those after it.
  std::vector<uint64_t> best(splits.size() + 1, 0);
  for (size_t i = splits.size(); i-- > 0;) {
    const uint64_t end = splits[i].first_line.split_offset + splits[i].split_length;
    size_t next = i + 1;
    while (next < splits.size() && splits[next].first_line.split_offset < end) ++next;
    best[i] = std::max(best[i + 1], splits[i].count + best[next]);
  }
  return best[0];
}

}  // namespace

mr::InputSplit WholeFileSplit(const std::string& path, uint64_t length) {
  return {.path = path, .length = length, .hosts = {}, .file_length = length, .record_end = {.lone_cr = true}};
}

std::string InputLineText(dfs::FileSystem& files, const InputLine& line) {
  constexpr uint64_t kMaxCountedBytes = 1ull << 30;
  const std::string prefix = (line.shown_as.empty() ? line.path : line.shown_as) + ", line ";
  const auto file = files.Stat(line.path);
  if (file.ok() && line.split_offset <= kMaxCountedBytes) {
    mr::InputSplit split = WholeFileSplit(line.path, file->length);
    split.length = line.split_offset;
    mr::TaskProgress progress;
    mr::LineReader before(files, split, progress);
    while (before.Next()) {
    }
    if (before.status().ok()) return prefix + std::to_string(before.records() + line.number);
  }
  return prefix + std::to_string(line.number) + " after byte " + std::to_string(line.split_offset);
}

void AddWarning(Warning warning) {
  constexpr size_t kMaxValueBytes = 1000;
  warning.first_value.resize(std::min(warning.first_value.size(), kMaxValueBytes));
  ProcessWarnings& all = WarningsOfProcess();
  const std::lock_guard lock(all.mutex);
  Warning& known = all.by_split[{warning.what, warning.first_line.path, warning.first_line.split_offset, warning.split_length}];
  if (known.count > 0 && warning.first_line.path.empty()) {
    known.count += warning.count;
  } else if (warning.count > known.count) {
    known = std::move(warning);
  }
}

std::vector<Warning> TakeWarnings() {
  ProcessWarnings& all = WarningsOfProcess();
  const std::lock_guard lock(all.mutex);
  std::vector<Warning> taken;
  for (auto& entry : all.by_split) taken.push_back(std::move(entry.second));
  all.by_split.clear();
  return taken;
}

std::vector<Warning> SumWarnings(const std::vector<Warning>& warnings) {
  std::vector<Warning> sums;
  for (auto begin = warnings.begin(), end = begin; begin != warnings.end(); begin = end) {
    end = std::find_if(begin, warnings.end(), [&](const Warning& other) {
      return other.what != begin->what || other.first_line.path != begin->first_line.path;
    });
    if (sums.empty() || sums.back().what != begin->what) sums.emplace_back(*begin).count = 0;
    sums.back().count += CountInFile({begin, end});
  }
  return sums;
}

std::string EncodeWarnings(const std::vector<Warning>& warnings) {
  ByteWriter out;
  for (const Warning& warning : warnings) {
    out.Text(warning.what);
    out.Number(warning.count);
    out.Text(warning.first_value);
    out.Text(warning.first_line.path);
    out.Number(warning.first_line.split_offset);
    out.Number(warning.first_line.number);
    out.Text(warning.first_line.shown_as);
    out.Number(warning.split_length);
  }
  return out.Take();
}

void AddEncodedWarnings(std::string_view bytes) {
  for (ByteReader in(bytes); in.ok() && in.left() > 0;) {
    AddWarning({std::string(in.Text()),
                in.Number(),
                std::string(in.Text()),
                {std::string(in.Text()), in.Number(), in.Number(), std::string(in.Text())},
                in.Number()});
  }
}

}  // namespace tusk::sql::pig
