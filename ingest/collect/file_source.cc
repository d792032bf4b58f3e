// Follows files through what rotation does to them: a new name, a copy and a truncation, a compressed copy, deletion.
//
// A file is the one that was read if it has its inode, its first bytes, and the same bytes before the offset. When it is gone, or
// was truncated, an unknown file with those bytes is its copy, and goes on at the offset. While the original is still there its
// copy is left alone. Names say only where copies are to be expected.
#include <algorithm>
#include <list>
#include <map>

#include "common/base/try.h"
#include "ingest/collect/tailed_file.h"

namespace tusk::collect {
namespace {

constexpr std::string_view kFilesMark = "files 1";
constexpr size_t kProbeBytes = 64 << 10;  // a file that begins as its original does for so long is a copy
constexpr size_t kMaxFiles = 10'000;      // each batch stores the places of all
constexpr size_t kMaxOpen = 256;
constexpr auto kForgetAfter = std::chrono::minutes(10);  // a file that is gone

class FileSource final : public Source {
 public:
  FileSource(SourceOptions options, const Clock& clock) : options_(std::move(options)), clock_(clock) {}

  Status Load() {
    if (options_.position.empty()) return OkStatus();
    ByteReader in(options_.position);
    if (in.Text() != kFilesMark) return OfAnotherSource(options_.flow);
    while (in.ok() && !in.AtEnd()) files_.emplace_back(options_, clock_).Load(in);
    return in.ok() ? OkStatus() : OfAnotherSource(options_.flow);
  }

  std::string Position() const override {
    ByteWriter out;
    out.Text(kFilesMark);
    for (const TailedFile& file : files_) file.Save(out);
    return out.Take();
  }

  Status Read(Batch* batch) override {
    look_again_ = false;
    Scan();
    open_ = 0;
    for (TailedFile& file : files_) {
      Note(file.ReadOn(batch, &buffer_));
      CountOpen(file);
    }
    // After a list that was out of date the copy of a file may still have to find it.
    if (!look_again_)
      files_.remove_if([&](const TailedFile& file) { return !file.is_open() && clock_.Now() - file.last_seen() > kForgetAfter; });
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

  // One that is listed can be opened again.
  void CountOpen(TailedFile& file) {
    if (file.is_open() && ++open_ > kMaxOpen && file.is_listed()) file.Close();
  }

  void Scan() {
    listed_ = ListFiles(options_.flow.files, options_.warn);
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
    const std::vector<std::string> origins = PossibleOriginals(listed.path);
    for (const std::string& origin : origins) {
      TUSK_ASSIGN(const bool is_copy, BeginsAs(*text, origin));
      if (is_copy) return OkStatus();
    }
    TUSK_ASSIGN(TailedFile* const original, FindOriginal(*text, head, origins));
    TailedFile& file = original != nullptr ? *original : AddFile(listed.path);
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
        return other.path().starts_with(name) && LiveName(other.path()) == name;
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
  std::vector<ListedFile> listed_;
  std::string buffer_;
  size_t open_ = 0;
  bool look_again_ = false;  // the list was out of date
  bool ended_ = false;
};

}  // namespace

Result<std::unique_ptr<Source>> OpenFiles(SourceOptions options, const Clock& clock) {
  auto source = std::make_unique<FileSource>(std::move(options), clock);
  TUSK_TRY(source->Load());
  return std::unique_ptr<Source>(std::move(source));
}

}  // namespace tusk::collect
