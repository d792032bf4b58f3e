// Records from a pipe: the standard input, and the journal of systemd as journalctl prints it.
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <cerrno>

#include "common/base/try.h"
#include "common/process/exit_status.h"
#include "common/process/spawn.h"
#include "common/text/lenient_decoder.h"
#include "ingest/collect/source.h"

namespace tusk::collect {
namespace {

constexpr std::string_view kJournalMark = "journal ";
constexpr size_t kPipeBytes = 64 << 10;

// Waits until the deadline for some bytes. Nothing: none came; empty: the end.
Result<std::optional<std::string_view>> ReadPipe(int fd, TimePoint deadline, std::span<char> room) {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - Clock::System().Now());
  pollfd wanted{fd, POLLIN, 0};
  if (left.count() <= 0 || ::poll(&wanted, 1, static_cast<int>(left.count())) <= 0) return std::optional<std::string_view>();
  const ssize_t read = ::read(fd, room.data(), room.size());
  if (read < 0) return FromErrno(errno, "cannot read from the pipe");
  return std::optional(std::string_view(room.data(), static_cast<size_t>(read)));
}

class PipeSource : public Source {
 public:
  PipeSource(int fd, const FlowSettings& flow) : fd_(fd), splitter_(flow.format, flow.columns) {}

  Status Read(Batch* batch) override {
    const TimePoint deadline = Clock::System().Now() + kGatherTime;
    while (true) {
      text_.erase(0, Take(text_, batch));
      if (batch->full() || is_closed_) return OkStatus();
      TUSK_ASSIGN(const auto bytes, ReadPipe(fd_, deadline, room_));
      if (!bytes) return OkStatus();
      is_closed_ = bytes->empty();
      is_closed_ ? decoder_.Finish(&text_) : decoder_.Add(*bytes, &text_);
    }
  }
  bool ended() const override { return is_closed_ && text_.empty(); }

 protected:
  virtual size_t Take(std::string_view text, Batch* batch) { return splitter_.Cut(text, is_closed_, batch); }

  const int fd_;
  RecordSplitter splitter_;
  bool is_closed_ = false;

 private:
  text::LenientDecoder decoder_;
  std::string text_;
  std::vector<char> room_ = std::vector<char>(kPipeBytes);
};

// Quotes within values are escaped, so only a key looks like this.
std::string_view CursorOf(std::string_view entry) {
  for (const std::string_view key : {R"("__CURSOR":")", R"("__CURSOR" : ")"}) {  // the latter of old versions
    if (const size_t at = entry.find(key); at != entry.npos) {
      entry.remove_prefix(at + key.size());
      return entry.substr(0, entry.find('"'));
    }
  }
  return {};
}

class JournalSource final : public PipeSource {
 public:
  JournalSource(int fd, pid_t child, const SourceOptions& options, std::string cursor)
      : PipeSource(fd, options.flow), child_(child), once_(options.once), cursor_(std::move(cursor)) {}
  ~JournalSource() override {
    ::close(fd_);
    if (child_ > 0) process::KillAndReap(child_);
  }

  Status Read(Batch* batch) override {
    TUSK_TRY(PipeSource::Read(batch));
    if (!is_closed_ || child_ == 0) return OkStatus();
    TUSK_ASSIGN(const process::ExitStatus end, process::Wait(std::exchange(child_, 0)));
    if (end.succeeded() && once_) return OkStatus();
    return IoError("journalctl has ended, and says above why; check `journal` in the settings");
  }
  std::string Position() const override { return std::string(kJournalMark) + cursor_; }

 private:
  // Whole entries only, however long, since the cursor can stand only behind one; journald bounds them.
  size_t Take(std::string_view text, Batch* batch) override {
    size_t used = 0;
    for (size_t end; !batch->full() && (end = text.find('\n', used + searched_)) != text.npos; used = end + 1, searched_ = 0) {
      const std::string_view entry = text.substr(used, end - used), cursor = CursorOf(entry);
      if (cursor.empty() || cursor == cursor_) continue;  // journalctl's remarks; the entry at which it was to begin
      splitter_.Add(entry, batch);
      cursor_ = cursor;
    }
    if (batch->full()) return used;
    searched_ = text.size() - used;
    return is_closed_ ? text.size() : used;
  }

  pid_t child_;
  const bool once_;
  std::string cursor_;
  size_t searched_ = 0;  // bytes of the entry that is not whole yet
};

}  // namespace

Result<std::unique_ptr<Source>> OpenStandardInput(const SourceOptions& options) {
  return std::unique_ptr<Source>(std::make_unique<PipeSource>(STDIN_FILENO, options.flow));
}

Result<std::unique_ptr<Source>> OpenJournal(const SourceOptions& options) {
  if (!options.position.empty() && !options.position.starts_with(kJournalMark)) return OfAnotherSource(options.flow);
  std::string cursor = options.position.substr(std::min(options.position.size(), kJournalMark.size()));
  std::vector<std::string> words = {"journalctl", "--output=json", "--all", "--no-pager"};
  if (!options.once) words.insert(words.end(), {"--follow", "--no-tail"});
  // Not --after-cursor: where that entry has been deleted, it leaves out the next one.
  if (!cursor.empty()) words.push_back("--cursor=" + cursor);
  words.insert(words.end(), options.flow.journal.begin(), options.flow.journal.end());

  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) return FromErrno(errno, "cannot make a pipe for journalctl");
  const auto child = process::Spawn({.arguments = std::move(words),
                                     .lookup = process::Lookup::kLikeShell,
                                     .description = "journalctl, which reads the journal for the flow " + options.flow.name,
                                     .descriptors = {{STDOUT_FILENO, ends[1]}},
                                     // Ctrl-C is for the collector, which then ends journalctl itself.
                                     .new_process_group = true,
                                     .unblock_signals = true});
  ::close(ends[1]);
  if (child.ok()) return std::unique_ptr<Source>(std::make_unique<JournalSource>(ends[0], *child, options, std::move(cursor)));
  ::close(ends[0]);
  return child.status();
}

}  // namespace tusk::collect
