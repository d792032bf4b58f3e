#include "mapreduce/datastream/checkpoint/output_files.h"

#include <algorithm>
#include <charconv>
#include <cinttypes>
#include <cstdio>

#include "common/base/try.h"

namespace tusk::stream {
namespace {

constexpr size_t kMaxConcatFiles = 1000;  // the DFS takes no more at a time
// Names sort in the order in which their files were written.
constexpr size_t kPartNumberDigits = 6;

}  // namespace

std::string OwnerSuffix(uint64_t owner) {
  if (owner == 0) return "";
  char suffix[18];
  std::snprintf(suffix, sizeof suffix, "-%016" PRIx64, owner);
  return suffix;
}

std::string PartPath(const std::string& folder, const std::string& suffix, const OutputPart& part) {
  const std::string number = std::to_string(part.file);
  const std::string zeros(suffix.empty() ? 0 : kPartNumberDigits - std::min(number.size(), kPartNumberDigits), '0');
  return folder + "/part-" + std::to_string(part.node) + "-" + zeros + number + suffix;
}

Result<bool> CanCompletePart(StreamFiles* files, const std::string& path, uint64_t length, const OutputPart& part) {
  if (length <= part.offset) return length == part.offset;
  const std::string_view expected = std::string_view(part.bytes).substr(0, length - part.offset);
  TUSK_ASSIGN(const std::string found, files->ReadAt(path, part.offset, expected.size()));
  return found == expected;
}

Status UnprovenDelivery(const std::string& path, const std::string& finding) {
  return InvalidArgument("the stream was interrupted while it wrote " + path + ", which " + finding +
                         ", so its last records may not have arrived; put the original file back, or put an empty file in its "
                         "place to have those records written again, and start the stream again");
}

std::string OutputFiles::PathOf(const OutputPart& part) const { return PartPath(folder_, suffix_, part); }

Result<OutputFiles::Open> OutputFiles::OpenFile(const OutputPart& part) {
  const std::string path = PathOf(part);
  Open open{part.file, 0, 0, nullptr};
  if (part.offset == 0) {
    auto file = files_.Create(path);
    if (file.status().code() != Code::kAlreadyExists) {
      TUSK_ASSIGN(open.file, std::move(file));
      TUSK_TRY(check_());
      return open;
    }
  }
  TUSK_ASSIGN(open.length, files_.TakeOver(path));
  return open;
}

Status OutputFiles::Take(uint64_t batch, const OutputPart& part) {
  auto known = open_.find(part.node);
  if (known != open_.end() && known->second.number != part.file) {
    TUSK_TRY(CloseFileOf(part.node));
    known = open_.end();
  }
  if (known == open_.end()) {
    TUSK_ASSIGN(Open open, OpenFile(part));
    known = open_.emplace(part.node, std::move(open)).first;
  }
  Open& open = known->second;
  open.batch = batch;
  const std::string path = PathOf(part);
  TUSK_ASSIGN(const bool is_intact, CanCompletePart(&files_, path, open.length, part));
  if (!is_intact) {
    TUSK_TRY(check_());
    return UnprovenDelivery(path, "now has other contents");
  }
  const uint64_t there = open.length - part.offset;
  if (there >= part.bytes.size()) return OkStatus();
  if (!open.file) {
    TUSK_ASSIGN(open.file, files_.Append(path, open.length));
  }
  TUSK_TRY(open.file->Append(std::string_view(part.bytes).substr(there)));
  open.length = part.offset + part.bytes.size();
  open.written = true;
  open.synced = false;
  return OkStatus();
}

Status OutputFiles::CloseFileOf(uint32_t node) {
  const auto known = open_.find(node);
  if (known == open_.end()) return OkStatus();
  const Open& open = known->second;
  if (open.file) TUSK_TRY(open.file->Close());
  ended_[node].push_back({open.number, open.length, open.batch});
  open_.erase(known);
  return OkStatus();
}

void OutputFiles::CompactSmallFiles(const OutputPosition& position, uint64_t full, uint64_t settled) {
  std::vector<Ended>& ended = ended_[position.node];
  const auto is_over = [&](const Ended& one) { return one.number < position.file && one.batch <= settled; };
  uint64_t bytes = 0;
  size_t count = 0;
  while (count < std::min(ended.size(), kMaxConcatFiles) && is_over(ended[count]) && bytes < full) bytes += ended[count++].length;
  if (count == 0 || (bytes < full && count < kMaxConcatFiles)) return;
  std::vector<std::string> paths;
  for (size_t i = 0; i < count; ++i) paths.push_back(PathOf({position.node, 0, ended[i].number}));
  ended.erase(ended.begin(), ended.begin() + static_cast<ptrdiff_t>(count));
  // They stay as they are if somebody has taken one away.
  if (count > 1) static_cast<void>(files_.Join(paths.front(), {paths.begin() + 1, paths.end()}));
}

Result<bool> OutputFiles::BeginsWith(const OutputPosition& position, std::string_view head) {
  TUSK_ASSIGN(const std::string found, files_.ReadAt(PathOf({position.node, 0, position.file}), 0, head.size()));
  return found == head;
}

Result<OutputPosition> OutputFiles::Place(const OutputPosition& left) {
  const std::string prefix = "part-" + std::to_string(left.node) + "-";
  TUSK_ASSIGN(const auto names, files_.Names(folder_));
  // A number is not used again even if its file is gone, because readers may know it.
  uint64_t next = left.file + (left.offset > 0 ? 1 : 0);
  std::string left_name;
  for (const std::string& name : names) {
    uint64_t number = 0;
    if (!name.starts_with(prefix)) continue;
    const auto [end, error] = std::from_chars(name.data() + prefix.size(), name.data() + name.size(), number);
    if (error != std::errc()) continue;
    next = std::max(next, number + 1);
    const std::string_view suffix(end);
    if (number == left.file && (suffix == suffix_ || (suffix.empty() && left_name.empty()))) left_name = name;
  }
  if (left.offset > 0 && !left_name.empty()) {
    const Status closed = files_.TakeOver(folder_ + "/" + left_name).status();
    if (closed.code() != Code::kNotFound) TUSK_TRY(closed);
  }
  return OutputPosition{left.node, next, 0, 0, left.records};
}

Status OutputFiles::Flush() {
  for (auto& [node, open] : open_) {
    if (std::exchange(open.written, false)) TUSK_TRY(open.file->Flush());
  }
  return OkStatus();
}

Status OutputFiles::Sync() {
  for (auto& [node, open] : open_) {
    if (!std::exchange(open.synced, true)) TUSK_TRY(open.file->Sync());
  }
  return OkStatus();
}

Status OutputFiles::Close() {
  for (auto& [node, open] : open_) {
    if (open.file) TUSK_TRY(open.file->Close());
  }
  open_.clear();
  return OkStatus();
}

}  // namespace tusk::stream
