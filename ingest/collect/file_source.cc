// Follows files through what rotation does to them: a new name, a copy and a truncation, a compressed copy, deletion.
//
// A file is the one that was read if it has its inode, its first bytes, and the same bytes before the offset. When it is gone, or
// was truncated, an unknown file with those bytes is its copy, and goes on at the offset. While the original is still there its
// copy is left alone. Names say only where copies are to be expected. If a file vanishes and has no copy there, a search
// finds it by its bytes, and its place is watched from then on (archives.h).
#include <algorithm>
#include <list>
#include <map>
#include <set>

#include "common/base/try.h"
#include "ingest/collect/archive_search.h"
#include "ingest/collect/tailed_file.h"

namespace tusk::collect {
namespace {

constexpr std::string_view kFirstFilesMark = "files 1", kFilesMark = "files 2";
constexpr size_t kProbeBytes = 64 << 10;  // a file that begins as its original does for so long is a copy
constexpr size_t kMaxFiles = 10'000;      // each batch stores the places of all
constexpr size_t kMaxOpen = 256;
constexpr auto kForgetAfter = std::chrono::minutes(10);  // a file that is gone

std::optional<FileId> IdAtPath(const std::string& path) {
  struct stat file {};
  return ::stat(path.c_str(), &file) == 0 ? std::optional(FileStamp::Of(file).id) : std::nullopt;
}

class FileSource final : public Source {
 public:
  FileSource(SourceOptions options, const Clock& clock) : options_(std::move(options)), clock_(clock), archives_(clock) {}

  Status Load() {
    if (options_.position.empty()) return OkStatus();
    ByteReader in(options_.position);
    const std::string mark(in.Text());
    if (mark != kFilesMark && mark != kFirstFilesMark) return OfAnotherSource(options_.flow);
    has_other_patterns_ = mark != kFilesMark || in.Text() != Patterns();
    if (mark == kFilesMark) archives_.Load(in);
    while (in.ok() && !in.AtEnd()) files_.emplace_back(options_, clock_).Load(in, mark == kFilesMark);
    return in.ok() ? OkStatus() : OfAnotherSource(options_.flow);
  }

  std::string Position() const override {
    ByteWriter out;
    out.Text(kFilesMark);
    out.Text(Patterns());
    archives_.Save(out);
    for (const TailedFile& file : files_) file.Save(out);
    return out.Take();
  }

  Status Read(Batch* batch) override {
    look_again_ = false;
    if (std::exchange(has_other_patterns_, false)) ForgetLogsOfOtherPatterns();
    const size_t known = files_.size();
    Scan();
    if (!look_again_ && SearchForVanished(known)) {
      // The generations in between come before the new files, of which nothing has been read yet.
      while (files_.size() > known) files_.pop_back();
      Scan();
    }
    is_starting_ = is_starting_ && look_again_;
    open_ = 0;
    ReadFiles(batch);
    // After a list that was out of date the copy of a file may still have to find it.
    if (!look_again_)
      files_.remove_if([&](const TailedFile& file) { return !file.is_open() && clock_.Now() - file.last_seen() > kForgetAfter; });
    if (!look_again_) RetireArchives();
    ended_ = options_.once && !batch->full() && !look_again_;
    return OkStatus();
  }

  bool ended() const override { return ended_; }

 private:
  void Note(const Status& status) {
    if (status.code() == Code::kAborted) {
      look_again_ = true;
    } else if (!status.ok()) {
      options_.warn(status);
    }
  }

  void ReadFiles(Batch* batch) {
    // A log can be rotated between the lines of one record.
    std::map<const TailedFile*, TailedFile*> next_of;
    if (JoinsLines(options_.flow.format)) {
      std::map<std::string_view, const TailedFile*> newest;
      for (TailedFile& file : files_) {
        const TailedFile* const before = std::exchange(newest[file.log()], &file);
        if (before != nullptr && file.is_listed() && file.offset() == 0) next_of[before] = &file;
      }
    }
    std::set<const TailedFile*> held;
    for (TailedFile& file : files_) {
      TailedFile* const next = next_of.contains(&file) ? next_of[&file] : nullptr;
      if (!held.contains(&file)) Note(file.ReadOn(batch, &buffer_, next));
      if (held.contains(&file) || file.awaits_next()) held.insert(next);
      CountOpen(file);
    }
  }

  // One that is listed can be opened again.
  void CountOpen(TailedFile& file) {
    if (file.is_open() && ++open_ > kMaxOpen && file.is_listed()) file.Close();
  }

  std::string Patterns() const {
    std::string all;
    for (const std::string& pattern : options_.flow.files) all.append(pattern).push_back('\0');
    return all;
  }

  // After a change of the settings, a log that is still there but no longer selected has not been rotated.
  void ForgetLogsOfOtherPatterns() {
    std::map<std::string, std::optional<FileId>> logs;
    for (const std::string& log : archives_.logs()) logs[log] = IdAtPath(log);
    for (const TailedFile& file : files_) logs[file.log()] = IdAtPath(file.log());
    std::map<FileId, std::string> selected;
    for (const ListedFile& listed : ListFiles(options_.flow.files, options_.warn)) selected[listed.stamp.id] = listed.path;
    // A log that was rotated during the listing may be missing from it.
    std::erase_if(logs, [](const auto& log) { return !log.second || log.second != IdAtPath(log.first); });
    for (const auto& [log, id] : logs) {
      if (selected[*id] != log) archives_.RenameLog(log, selected[*id]);
    }
    for (TailedFile& file : files_) {
      const auto log = logs.find(file.log());
      if (log != logs.end() && selected[*log->second].empty()) file.set_search(TailedFile::Search::kNever);
    }
  }

  // Returns whether a file was found. The files after the first `known` are new in this scan.
  bool SearchForVanished(size_t known) {
    using enum TailedFile::Search;
    std::vector<TailedFile*> vanished;
    for (TailedFile& file : files_) {
      if (!file.is_listed() && (file.search() == kIfGone || (file.search() == kAtStart && is_starting_)))
        vanished.push_back(&file);
    }
    if (vanished.empty()) return false;
    const std::vector<const ListedFile*> new_files = NewLiveFiles(known);
    std::set<std::string_view> paths;
    for (const ListedFile& listed : listed_) paths.insert(listed.path);
    ArchiveSearch search(options_.flow.archive_dirs, listed_);
    bool has_found = false;
    for (TailedFile* file : vanished) {
      const bool is_in_place = IdAtPath(file->path()) == file->id(), has_successor = paths.contains(file->log());
      // While the agent runs, it holds its files open, and has no need to search for each one that is deleted.
      if (!is_starting_ && !is_in_place && !has_successor) continue;
      auto scheme =
          is_in_place ? Result<std::optional<ArchiveScheme>>(SchemeOfLinkTargets(file->path(), new_files)) : search.Find(*file);
      Note(scheme.status());
      if (!scheme.ok()) continue;
      if (*scheme) {
        archives_.Learn(std::move(**scheme));
        has_found = true;
      } else if (is_starting_ && has_successor && file->search() == kIfGone && !options_.flow.whole_files) {
        // With a pattern such as *.log, the oldest of app.1.log, app.2.log ... makes room in each rotation.
        const auto is_listed = [&](const std::string& path) { return paths.contains(path); };
        if (std::ranges::none_of(PossibleOriginals(file->log()), is_listed)) WarnOfMissing(*file);
      }
      // A link may be missing for a moment before it leads to the next file.
      if (*scheme || !is_in_place) file->set_search(kAtStart);
    }
    return has_found;
  }

  std::vector<const ListedFile*> NewLiveFiles(size_t known) const {
    std::set<FileId> old;
    for (auto file = files_.begin(); known > 0; ++file, --known) old.insert(file->id());
    std::vector<const ListedFile*> found;
    for (const ListedFile& listed : listed_) {
      if (!listed.is_rotated && !old.contains(listed.stamp.id)) found.push_back(&listed);
    }
    return found;
  }

  void WarnOfMissing(const TailedFile& file) const {
    options_.warn(
        NotFound(file.path() +
                 " was rotated or replaced while the agent was stopped, and no file nearby has its content, so "
                 "any lines after byte " +
                 std::to_string(file.offset()) +
                 " are missing; if it was moved, add that directory to archive_dirs and restart the agent within 10 minutes"));
  }

  void RetireArchives() {
    std::set<FileId> read;
    for (const TailedFile& file : files_) {
      if (file.is_listed() && file.search() == TailedFile::Search::kNever) read.insert(file.id());
    }
    archives_.Retire(listed_, [&](const ListedFile& file) { return file.stamp.size == 0 || read.contains(file.stamp.id); });
  }

  void Scan() {
    listed_ = ListFiles(options_.flow.files, options_.warn);
    archives_.AddTo(&listed_);
    if (listed_.empty() && files_.empty())
      Note(NotFound("no file that may be read is called " + options_.flow.files[0] + " yet"));
    std::map<FileId, const ListedFile*> unknown;
    for (const ListedFile& listed : listed_) unknown[listed.stamp.id] = &listed;
    open_ = 0;
    for (TailedFile& file : files_) {
      const auto found = unknown.find(file.id());
      Note(file.Recognise(found == unknown.end() ? nullptr : found->second));
      if (file.is_listed()) unknown.erase(found);
      CountOpen(file);
    }
    // A file that could not be looked at may be gone, and its copy would be taken for a new one.
    if (look_again_) return;
    if (listed_.size() > kMaxFiles) {
      return Note(ResourceExhausted("no new file is taken while the patterns name over " + std::to_string(kMaxFiles) +
                                    "; move away those that were sent, or divide them among flows"));
    }
    for (const ListedFile& listed : listed_) {
      if (listed.stamp.size > 0 && unknown.contains(listed.stamp.id)) Note(Admit(listed));
    }
  }

  // An unknown file: a copy that is being made, the copy of one that is gone, or a new one.
  Status Admit(const ListedFile& listed) {
    TUSK_ASSIGN(auto text, FileText::Open(listed.path, listed.stamp.id));
    TUSK_ASSIGN(std::string head, text->Head());
    if (head.empty()) return IsQuiet(listed.stamp, clock_) || options_.once ? text->CheckEnd() : OkStatus();
    std::vector<std::string> origins = PossibleOriginals(listed.path);
    if (!listed.archive_of.empty()) origins.push_back(listed.archive_of);
    for (const std::string& origin : origins) {
      TUSK_ASSIGN(const bool is_copy, BeginsAs(*text, origin));
      if (is_copy) return OkStatus();
    }
    TUSK_ASSIGN(TailedFile* const original, FindOriginal(*text, head, origins));
    TailedFile& file = original != nullptr ? *original : AddFile(listed.archive_of.empty() ? listed.path : listed.archive_of);
    file.Become(listed, std::move(text), std::move(head));
    CountOpen(file);
    return OkStatus();
  }

  // Who writes CSV does not know that the file was truncated or renamed, and need not write the header again.
  TailedFile& AddFile(const std::string& path) {
    TailedFile file(options_, clock_);
    if (options_.flow.format == Format::kCsv && options_.flow.columns.empty()) {
      const std::string name = LiveName(path);
      const auto is_before = [&](const TailedFile& other) {
        return other.log().starts_with(name) && LiveName(other.log()) == name;
      };
      if (const auto before = std::find_if(files_.rbegin(), files_.rend(), is_before); before != files_.rend())
        file.Follow(*before);
    }
    return files_.emplace_back(std::move(file));
  }

  Result<bool> BeginsAs(FileText& text, const std::string& origin) const {
    const auto listed = std::ranges::find(listed_, origin, &ListedFile::path);
    if (listed == listed_.end()) return false;
    TUSK_ASSIGN(const auto original, FileText::Open(origin, listed->stamp.id));
    std::string ours, theirs;
    // Under a writer that keeps its offset all generations begin with zeros.
    uint64_t offset = 0;
    for (;; offset += kProbeBytes) {
      TUSK_TRY(text.Read(offset, kProbeBytes, &ours));
      if (ours.size() < kProbeBytes || ours.find_first_not_of('\0') != ours.npos) break;
    }
    TUSK_TRY(original->Read(offset, ours.size(), &theirs));
    return ours == theirs;
  }

  // The file that is gone and of which `text` is a copy; of several the one of which most was read. Null: none.
  Result<TailedFile*> FindOriginal(FileText& text, std::string_view head, const std::vector<std::string>& origins) {
    TailedFile *whole = nullptr, *longer = nullptr;
    for (TailedFile& file : files_) {
      if (!file.MayBeginWith(head)) continue;
      const bool is_origin = std::ranges::find(origins, file.path()) != origins.end();
      if (file.is_listed() && is_origin) {  // it may have been truncated or deleted since the list was made
        TUSK_TRY(file.Verify());
        if (file.is_deleted()) return Aborted(file.path() + " was deleted a moment ago");
      }
      if (file.is_listed()) continue;
      if (file.has_more()) return Aborted("the rest of " + file.path() + " comes first, and tells more about it");
      TUSK_ASSIGN(const bool goes_on, file.ContinuesIn(text));
      if (goes_on && (whole == nullptr || file.offset() > whole->offset())) whole = &file;
      if (!goes_on && is_origin) longer = &file;
    }
    if (whole != nullptr || longer == nullptr) return whole;
    TUSK_ASSIGN(const bool is_shorter_copy, longer->GoBackToEndOf(text));
    return is_shorter_copy ? longer : nullptr;
  }

  const SourceOptions options_;
  const Clock& clock_;
  std::list<TailedFile> files_;  // in the order in which they were found, and are read
  Archives archives_;
  std::vector<ListedFile> listed_;
  std::string buffer_;
  size_t open_ = 0;
  bool look_again_ = false;  // the list was out of date
  bool is_starting_ = true, has_other_patterns_ = false;
  bool ended_ = false;
};

}  // namespace

Result<std::unique_ptr<Source>> OpenFiles(SourceOptions options, const Clock& clock) {
  auto source = std::make_unique<FileSource>(std::move(options), clock);
  TUSK_TRY(source->Load());
  return std::unique_ptr<Source>(std::move(source));
}

}  // namespace tusk::collect
