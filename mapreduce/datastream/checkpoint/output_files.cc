#include "mapreduce/datastream/checkpoint/output_files.h"

#include <algorithm>
#include <charconv>

#include "common/base/try.h"

namespace tusk::stream {
namespace {

constexpr size_t kMaxConcatFiles = 1000;  // the DFS takes no more at a time

}  // namespace

std::string OutputFiles::PathOf(const OutputPart& part) const {
  return folder_ + "/part-" + std::to_string(part.node) + "-" + std::to_string(part.file);
}

Result<OutputFiles::Open> OutputFiles::OpenFile(const OutputPart& part) {
  const std::string path = PathOf(part);
  Open open{part.file, 0, 0, nullptr};
  // Only behind its first bytes can the file be there already, or after a failure.
  auto file = files_.Create(path);
  if (file.status().code() == Code::kAlreadyExists) {
    TUSK_ASSIGN(open.length, files_.TakeOver(path));
    file = files_.Append(path, open.length);
  } else if (file.ok()) {
    TUSK_TRY(check_());
  }
  TUSK_ASSIGN(open.file, std::move(file));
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
  // The folder is another one now, or somebody has taken the file away: what is missing there has been given out once.
  open.length = std::max(open.length, part.offset);
  const uint64_t there = open.length - part.offset;
  if (there >= part.bytes.size()) return OkStatus();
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
  TUSK_TRY(open.file->Close());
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
  bool matches = head.empty();
  TUSK_TRY(files_.ReadPieces(PathOf({position.node, 0, position.file}), [&](std::string_view piece) -> Result<size_t> {
    matches = piece.starts_with(head);
    return piece.size() < head.size() ? 0 : StreamFiles::kEnough;
  }));
  return matches;
}

Result<OutputPosition> OutputFiles::Place(const OutputPosition& left) {
  const std::string prefix = "part-" + std::to_string(left.node) + "-";
  TUSK_ASSIGN(const auto names, files_.Names(folder_));
  uint64_t next = 0;
  bool is_there = false;
  for (const std::string& name : names) {
    uint64_t number = 0;
    if (!name.starts_with(prefix)) continue;
    const auto [end, error] = std::from_chars(name.data() + prefix.size(), name.data() + name.size(), number);
    if (error != std::errc() || end != name.data() + name.size()) continue;
    next = std::max(next, number + 1);
    is_there = is_there || number == left.file;
  }
  if (left.offset > 0 && is_there) {
    TUSK_ASSIGN(const uint64_t length, LengthOf(left));
    if (length == left.offset) return left;
  }
  if (left.offset == 0 && left.file >= next) return left;
  // The number of a file that is gone may be known to readers.
  return OutputPosition{left.node, std::max(next, left.file + (left.offset > 0 ? 1 : 0)), 0, 0, left.records};
}

Result<uint64_t> OutputFiles::LengthOf(const OutputPosition& position) {
  const auto open = open_.find(position.node);
  if (open != open_.end() && open->second.number == position.file) return open->second.length;
  return files_.TakeOver(PathOf({position.node, 0, position.file}));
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
  for (auto& [node, open] : open_) TUSK_TRY(open.file->Close());
  open_.clear();
  return OkStatus();
}

}  // namespace tusk::stream
