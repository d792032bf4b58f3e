#include "mapreduce/io/split_files.h"

#include <algorithm>

#include "common/base/try.h"

namespace tusk::mr {

namespace {

constexpr size_t kFilesAhead = 256;  // files: few questions, and what they tell is not old when the last is read

}  // namespace

SplitFiles::SplitFiles(dfs::FileSystem& fs, const InputSplit& split, Context& context, TaskProgress& progress)
    : fs_(fs), split_(split), context_(context), progress_(progress) {
  if (!split.packed.empty()) packed_.emplace(split.packed);
  auto end = FindRecordEnd();
  if (end.ok()) {
    record_end_ = std::move(end).value();
  } else {
    status_ = end.status();
  }
}

Result<RecordEnd> SplitFiles::FindRecordEnd() const {
  const std::string previous = context_.previous();
  if (split_.disk != nullptr || (!previous.empty() && context_.input_path().starts_with(previous + "/"))) return RecordEnd();
  RecordEnd end;
  end.lone_cr = context_.Find(kLoneCrArgument).has_value();
  if (const auto delimiter = context_.Find(kDelimiterArgument)) {
    TUSK_ASSIGN(end.delimiter, ParseDelimiter(*delimiter));
  }
  return end;
}

bool SplitFiles::ReadAhead() {
  ahead_.clear();
  next_ = 0;
  std::vector<std::string> paths;
  while (ahead_.size() < kFilesAhead && packed_->Next()) {
    ahead_.emplace_back(packed_->path(), packed_->length());
    paths.push_back(packed_->path());
  }
  auto located = fs_.LocateAll(paths);
  located_ = located.ok() ? std::move(located).value() : std::vector<dfs::LocatedFile>();
  return !ahead_.empty();
}

bool SplitFiles::Next() {
  if (!status_.ok()) return false;
  if (!packed_) {
    if (started_) return false;
    started_ = true;
    file_ = split_;
    file_.record_end = record_end_;
    return true;
  }
  done_ += file_.length;
  if (next_ == ahead_.size() && !ReadAhead()) return false;
  file_.path = ahead_[next_].first;
  file_.length = file_.file_length = ahead_[next_].second;
  // One that could not be located is opened by its path, which says why.
  const bool known = next_ < located_.size() && !located_[next_].status.path.empty();
  file_.located = known ? &located_[next_] : nullptr;
  file_.record_end = record_end_;
  ++next_;
  context_.SetInput(file_.path, 0);
  const auto all = static_cast<double>(std::max<uint64_t>(split_.length, 1));
  progress_.SetShare(static_cast<double>(done_) / all, static_cast<double>(file_.length) / all);
  return true;
}

Status SplitFiles::status() const {
  if (!status_.ok()) return status_;
  return !packed_ || packed_->ok() ? OkStatus() : Corruption("the list of the split's files cannot be read");
}

}  // namespace tusk::mr
