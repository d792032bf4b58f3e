// One file that a flow tails: its read offset, the fingerprint that identifies it after rotation, and reading from that offset.
//
// Errors: kAborted: the file is no longer what the last list said, and the next list decides.
// Thread: one.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "ingest/collect/file_list.h"
#include "ingest/collect/file_text.h"
#include "ingest/collect/source.h"

namespace tusk::collect {

// Whether nobody has written for some seconds: then a file that comes whole is.
bool IsQuiet(const FileStamp& stamp, const Clock& clock);

class TailedFile {
 public:
  // Whether to search for the file when it is no longer listed. These numbers are stored.
  enum class Search : uint8_t {
    kNever = 0,    // It was rotated and read to its end.
    kIfGone = 1,   // It may have lines that were not read.
    kAtStart = 2,  // One search has been made, and a change of the settings may let the next one succeed.
  };

  // Both outlive it.
  TailedFile(const SourceOptions& options, const Clock& clock);

  void Save(ByteWriter& out) const;
  // `has_log`: the position is of the second version.
  void Load(ByteReader& in, bool has_log);

  // What the newest list says of its inode, which the system may have given to another file; null: nothing.
  Status Recognise(const ListedFile* listed);
  // Of one that is listed: whether its bytes are still there. If not, it is listed no more.
  Status Verify();

  bool MayBeginWith(std::string_view head) const { return head.starts_with(head_) || head_.starts_with(head); }
  // Whether the text has all that was read, as far as the first and the last bytes of that tell.
  Result<bool> ContinuesIn(FileText& text) const;
  // For a copy that was made before the last lines were written and read. False: the text is not shorter than that.
  Result<bool> GoBackToEndOf(FileText& text);
  // Of a new one: it is what the writer of that one has written next.
  void Follow(const TailedFile& before) { splitter_ = before.splitter_.Successor(); }
  // From now on it is this file.
  void Become(const ListedFile& listed, std::unique_ptr<FileText> text, std::string head);

  // `buffer`: any; it keeps its memory for the next file.
  // `next` is null, or the following generation of the log, of which nothing has been read. The last record of this file may go on
  // there, and then `next` must not be read while awaits_next().
  Status ReadOn(Batch* batch, std::string* buffer, TailedFile* next);
  bool awaits_next() const { return awaits_next_; }
  void Close() { text_.reset(); }

  const std::string& path() const { return path_; }
  // The path under which its program wrote it.
  const std::string& log() const { return log_; }
  // Its time when it was last read to its end, or 0.
  int64_t read_modified_ns() const { return done_.modified_ns; }
  // Returns where the file is now, if it is open and has not been deleted.
  std::optional<ListedFile> CurrentPlace() const;
  Search search() const;
  void set_search(Search search) { search_ = search; }
  FileId id() const { return id_; }
  uint64_t offset() const { return offset_; }
  bool is_listed() const { return listed_.has_value(); }
  bool is_open() const { return text_ != nullptr; }
  bool is_deleted() const { return is_open() && text_->IsDeleted(); }
  bool has_more() const { return is_open() && has_more_; }  // than a part of a line
  TimePoint last_seen() const { return last_seen_; }

 private:
  Status Open();
  void Lose();
  void Unlist();
  void TakeName(const ListedFile& listed);
  bool IsFinished(const FileStamp& stamp) const;
  Status ReadPart(const FileStamp& stamp, bool is_finished, Batch* batch, std::string* buffer, TailedFile* next);
  Result<bool> CompleteRecord(std::string_view begin, RecordSplitter& splitter, Batch* batch);
  size_t tail_bytes() const;
  bool BeginsWithTail(std::string_view bytes) const;

  const SourceOptions& options_;
  const Clock& clock_;

  // Stored.
  std::string path_, log_;
  Search search_ = Search::kIfGone;
  FileId id_{};     // nothing: its bytes are gone
  FileStamp done_;  // when all of it was read
  uint64_t offset_ = 0;
  std::string head_;
  uint32_t tail_crc_ = 0;  // of the bytes before the offset
  RecordSplitter splitter_;

  std::optional<ListedFile> listed_;
  std::unique_ptr<FileText> text_;  // keeps what is written to a file that was moved away or deleted within reach
  bool has_more_ = true, awaits_next_ = false;
  TimePoint last_seen_;
  std::optional<TimePoint> last_live_;  // under the name that its writer opens
};

}  // namespace tusk::collect
