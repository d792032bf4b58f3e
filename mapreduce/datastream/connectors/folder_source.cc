#include "mapreduce/datastream/connectors/folder_source.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <functional>

#include "common/base/try.h"
#include "mapreduce/datastream/connectors/line_splitter.h"

namespace tusk::stream {
namespace {

using SteadyClock = std::chrono::steady_clock;
// `tusk dfs -put` gives a file its name when it is whole.
constexpr std::string_view kBeingPut = "._COPYING_";
constexpr size_t kReadBytes = 256 << 10;
constexpr std::chrono::milliseconds kFirstLook{2}, kLongestLook{100};  // at a file that grows, while it does not

class FileLines final : public SplitReader<std::string_view> {
 public:
  // `look`: what the folder's last listing said of the file; null: it is gone.
  FileLines(std::shared_ptr<dfs::FileSystem> files, std::function<const dfs::FileStatus*()> look, uint64_t position, bool follow)
      : files_(std::move(files)), look_(std::move(look)), position_(position), read_(position), follow_(follow) {}

  Result<ReadEnd> Read(uint64_t records, Time clock, Receiver<std::string_view>& out) override {
    while (records > 0) {
      std::string_view line;
      const size_t before = lines_.left();
      if (lines_.Next(&line)) {
        if (position_ == 0 && line.starts_with("\xEF\xBB\xBF")) line.remove_prefix(3);  // a byte order mark
        position_ += before - lines_.left();
        out.Take(line, clock);
        --records;
        continue;
      }
      if (lines_.left() > kLongestLine)
        return ResourceExhausted("the line at offset " + std::to_string(position_) + " of " + path_ +
                                 " is longer than 16 MiB; is it text?");
      TUSK_ASSIGN(const bool more, Fill());
      if (more) continue;
      if (follow_) return in_ && !in_->file().under_construction ? ReadEnd::kResting : ReadEnd::kWaiting;
      if (const std::string_view rest = lines_.Rest(); !rest.empty()) {
        position_ += rest.size();
        out.Take(rest, clock);
      }
      return ReadEnd::kEnded;
    }
    return ReadEnd::kMore;
  }
  std::string position() const override { return std::to_string(position_); }

 private:
  Result<bool> Fill() {
    if (in_ && in_->position() == in_->length()) {
      const dfs::FileStatus* const now = follow_ ? look_() : nullptr;
      if (now != nullptr && !now->under_construction && now->length < read_) return Shrunk(now->length);
      const bool grows = now != nullptr && (now->under_construction ? SteadyClock::now() >= look_at_ : now->length > read_);
      if (!grows) return false;
      in_.reset();
    }
    if (!in_) {
      const dfs::FileStatus* const file = look_();
      if (file == nullptr)
        return NotFound("a file is gone, and the stream had read it to offset " + std::to_string(read_) + " only: " + path_);
      path_ = file->path;
      auto in = files_->Open(path_);
      if (follow_ && in.status().code() == Code::kNotFound) return false;  // renamed a moment ago: the next listing tells
      TUSK_ASSIGN(in_, std::move(in));
      if (in_->length() < read_) return Shrunk(in_->length());
      TUSK_TRY(in_->Seek(read_));
      wait_ = in_->length() > read_ ? kFirstLook : std::min(wait_ * 2, kLongestLook);
      look_at_ = SteadyClock::now() + wait_;
    }
    if (in_->position() == in_->length()) return false;
    char* const room = lines_.Room(kReadBytes);
    TUSK_ASSIGN(const size_t count, in_->Read(std::as_writable_bytes(std::span(room, kReadBytes))));
    lines_.Filled(count);
    read_ += count;
    return count > 0;
  }

  Status Shrunk(uint64_t length) const {
    return Corruption(path_ + " has " + std::to_string(length) + " bytes, and the stream had read " + std::to_string(read_) +
                      "; files that a stream reads may grow or be renamed, but not be cut");
  }

  const std::shared_ptr<dfs::FileSystem> files_;
  const std::function<const dfs::FileStatus*()> look_;
  std::string path_;
  uint64_t position_, read_;  // lines given; bytes fetched
  const bool follow_;
  std::unique_ptr<dfs::InputStream> in_;
  LineSplitter lines_;
  std::chrono::milliseconds wait_ = kFirstLook;
  SteadyClock::time_point look_at_{};
};

}  // namespace

Result<std::vector<SplitName>> FolderSource::Splits() {
  const auto files = files_->List(folder_);
  std::vector<SplitName> splits;
  if (files.status().code() == Code::kNotFound && !options_.once) return splits;  // it may come
  TUSK_TRY(files.status());
  known_.clear();
  for (const dfs::FileStatus& file : *files) {
    const std::string name = file.path.substr(file.path.rfind('/') + 1);
    if (file.is_directory || name.starts_with('_') || name.starts_with('.') || name.ends_with(kBeingPut)) continue;
    if (file.under_construction && !options_.follow) continue;
    const std::string split = std::to_string(file.inode.value());
    splits.push_back({split, KeyGroupOf(split)});
    known_[split] = file;
  }
  return splits;
}

Result<std::unique_ptr<SplitReader<std::string_view>>> FolderSource::Open(const std::string& split, const std::string& position) {
  const auto look = [this, split]() -> const dfs::FileStatus* {
    const auto file = known_.find(split);
    return file == known_.end() ? nullptr : &file->second;
  };
  uint64_t offset = 0;
  std::from_chars(position.data(), position.data() + position.size(), offset);
  return std::unique_ptr<SplitReader<std::string_view>>(std::make_unique<FileLines>(files_, look, offset, options_.follow));
}

std::shared_ptr<FolderSource> LinesOf(const Environment& environment, std::string folder, FolderOptions options) {
  return std::make_shared<FolderSource>(environment.files(), std::move(folder), options);
}

}  // namespace tusk::stream
