#include "mapreduce/datastream/connectors/file_lines.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <optional>

#include "common/base/try.h"
#include "common/text/utf16.h"
#include "mapreduce/datastream/connectors/line_splitter.h"
#include "mapreduce/datastream/connectors/text_unpacker.h"

namespace tusk::stream {
namespace {

constexpr std::string_view kDecodedSuffix = " decoded";
constexpr size_t kReadBytes = 256 << 10;
constexpr std::chrono::milliseconds kFirstLook{2}, kLongestLook{100};  // at a file that grows, while it does not

class FileLines final : public SplitReader<std::string_view> {
 public:
  FileLines(std::shared_ptr<dfs::FileSystem> files, LookUpFile look, const std::string& position, FolderOptions options)
      : files_(std::move(files)),
        look_(std::move(look)),
        options_(std::move(options)),
        is_decoded_(position.ends_with(kDecodedSuffix)) {
    std::from_chars(position.data(), position.data() + position.size(), position_);
    read_ = is_decoded_ ? 0 : position_;
  }

  Result<ReadEnd> Read(uint64_t records, Time clock, Receiver<std::string_view>& out) override {
    while (records > 0) {
      std::string_view line;
      const size_t before = lines_.left();
      if (lines_.Next(&line)) {
        Emit(line, before - lines_.left(), clock, out);
        --records;
        continue;
      }
      if (lines_.left() > kLongestLine)
        return ResourceExhausted("the line at offset " + std::to_string(position_) + " of " + path_ +
                                 " is longer than 16 MiB; is it text?");
      TUSK_ASSIGN(const bool more, Fill());
      if (more) continue;
      if (options_.follow) return in_ && !in_->file().under_construction ? ReadEnd::kResting : ReadEnd::kWaiting;
      // The file was opened for an append after it was listed, so its end has not been written yet.
      if (in_->file().under_construction) {
        if (SteadyClock::now() >= look_at_) in_.reset();
        return ReadEnd::kWaiting;
      }
      if (const std::string_view rest = lines_.Rest(); !rest.empty()) Emit(rest, rest.size(), clock, out);
      return ReadEnd::kEnded;
    }
    return ReadEnd::kMore;
  }
  std::string position() const override { return std::to_string(position_).append(is_decoded_ ? kDecodedSuffix : ""); }

 private:
  using SteadyClock = std::chrono::steady_clock;

  void Emit(std::string_view line, size_t bytes, Time clock, Receiver<std::string_view>& out) {
    if (position_ == 0 && line.starts_with(text::kUtf8ByteOrderMark)) line.remove_prefix(text::kUtf8ByteOrderMark.size());
    position_ += bytes;
    out.Take(line, clock);
  }

  // Returns false if the file has nothing more at present.
  Result<bool> Fill() {
    if (unpacker_) {
      const Result<bool> moved = unpacker_->Unpack(&text_);
      if (!moved.ok()) return Unreadable(moved.status());
      TakeText();
      if (*moved) return true;
    }
    TUSK_ASSIGN(const bool has_bytes, AwaitBytes());
    if (!has_bytes) return FinishUnpacking();
    if (!is_form_known_) return Sniff();
    char* const room = lines_.Room(kReadBytes);
    TUSK_ASSIGN(const size_t count, in_->Read(std::as_writable_bytes(std::span(room, kReadBytes))));
    read_ += count;
    is_finished_ = false;
    unpacker_ ? unpacker_->Add({room, count}) : lines_.Filled(count);
    return count > 0;
  }

  // Opens the file, again if it may have grown, and returns whether it has bytes that were not read.
  Result<bool> AwaitBytes() {
    if (in_ && in_->position() == in_->length()) {
      const dfs::FileStatus* const now = options_.follow ? look_() : nullptr;
      if (now != nullptr && !now->under_construction && now->length < read_) return Shrunk(now->length);
      const bool grows =
          now != nullptr && (now->under_construction ? SteadyClock::now() >= look_at_
                                                     : now->length > in_->length() || in_->file().under_construction);
      if (!grows) return false;
      in_.reset();
    }
    if (!in_) {
      const dfs::FileStatus* const file = look_();
      if (file == nullptr) {
        return NotFound(
            "a file is gone, and the stream had read it to offset " + std::to_string(is_decoded_ ? position_ : read_) +
            " only: " +
            (path_.empty() ? "it was in the input when the state was saved; restore it, or give the same input as then" : path_));
      }
      path_ = file->path;
      auto in = files_->Open(path_);
      if (in.ok() && file->symlink.empty() && (*in)->file().inode != file->inode)
        in = NotFound(path_ + " was replaced a moment ago");
      if (options_.follow && in.status().code() == Code::kNotFound) return false;  // renamed a moment ago: the next listing tells
      TUSK_ASSIGN(in_, std::move(in));
      if (in_->length() < read_) return Shrunk(in_->length());
      TUSK_TRY(in_->Seek(read_));
      wait_ = in_->length() > read_ ? kFirstLook : std::min(wait_ * 2, kLongestLook);
      look_at_ = SteadyClock::now() + wait_;
    }
    return in_->position() < in_->length();
  }

  // Finds out from the first bytes how to read the file. Returns false if too few of them have been written.
  Result<bool> Sniff() {
    std::string head(std::min<uint64_t>(FileForm::kHeadBytes, in_->length()), '\0');
    for (size_t done = 0; done < head.size();) {
      TUSK_ASSIGN(const size_t count, in_->ReadAt(done, std::as_writable_bytes(std::span(head)).subspan(done)));
      if (count == 0) return Shrunk(done);
      done += count;
    }
    const Result<FileForm> form = SniffFileForm(path_, head);
    if (!form.ok()) return Unreadable(form.status());
    if (head.size() < FileForm::kHeadBytes && in_->file().under_construction && form->is_plain() &&
        head.find('\n') == head.npos) {
      TUSK_TRY(in_->Seek(in_->length()));  // AwaitBytes opens the file again when it is time.
      return false;
    }
    is_form_known_ = true;
    // A file that was begun without an encoding is finished without it.
    if (form->is_plain() && (options_.encoding.empty() || (!is_decoded_ && position_ > 0))) {
      if (is_decoded_ && position_ > 0)
        return Unreadable(InvalidArgument("it was begun with an encoding; name that encoding again"));
      is_decoded_ = false;
      return true;
    }
    // Earlier releases delivered the raw bytes of such a file, and none of its lines.
    if (!std::exchange(is_decoded_, true)) position_ = 0;
    to_skip_ = position_;
    read_ = 0;
    unpacker_.emplace(form->compression, options_.encoding);
    TUSK_TRY(in_->Seek(0));
    return true;
  }

  // Returns whether that has made more text.
  Result<bool> FinishUnpacking() {
    if (!unpacker_ || !in_ || in_->file().under_construction || std::exchange(is_finished_, true)) return false;
    if (const Status end = unpacker_->Finish(&text_); !end.ok()) return Unreadable(end);
    TakeText();
    text_.shrink_to_fit();
    if (to_skip_ > 0) return Shrunk(position_ - to_skip_);
    return true;
  }

  void TakeText() {
    const size_t skipped = std::min<uint64_t>(to_skip_, text_.size()), bytes = text_.size() - skipped;
    to_skip_ -= skipped;
    if (bytes > 0) {
      text_.copy(lines_.Room(bytes), bytes, skipped);
      lines_.Filled(bytes);
    }
    text_.clear();
  }

  Status Unreadable(const Status& why) const {
    return InvalidArgument("cannot read the lines of " + path_ + ": " + why.message());
  }
  Status Shrunk(uint64_t length) const {
    return Corruption(path_ + " has " + std::to_string(length) + " bytes, and the stream had read " +
                      std::to_string(to_skip_ > 0 ? position_ : read_) +
                      "; files that a stream reads may grow or be renamed, but not be cut");
  }

  const std::shared_ptr<dfs::FileSystem> files_;
  const LookUpFile look_;
  const FolderOptions options_;
  std::string path_;
  // The text that was delivered as lines, the bytes that were fetched from the file, and the text that an earlier run delivered.
  uint64_t position_ = 0, read_ = 0, to_skip_ = 0;
  bool is_decoded_, is_form_known_ = false, is_finished_ = false;
  std::unique_ptr<dfs::InputStream> in_;
  std::optional<TextUnpacker> unpacker_;
  std::string text_;
  LineSplitter lines_;
  std::chrono::milliseconds wait_ = kFirstLook;
  SteadyClock::time_point look_at_{};
};

}  // namespace

std::unique_ptr<SplitReader<std::string_view>> ReadFileLines(std::shared_ptr<dfs::FileSystem> files, LookUpFile look_up,
                                                             const std::string& position, const FolderOptions& options) {
  return std::make_unique<FileLines>(std::move(files), std::move(look_up), position, options);
}

}  // namespace tusk::stream
