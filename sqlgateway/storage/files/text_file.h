// An open file of CSV, JSON or lines, or a SequenceFile or a workbook, which are read as CSV. It detects the file's form from the first
// text::kSampleBytes of its text, and then cuts the text into blocks of whole records, which can be parsed in parallel.
//
// Invariants: the form depends only on the sample, the options and the declared columns. The ranges of a file together yield each
//             record exactly once, or one of them fails. A file that is being written ends with its last line ending.
// Errors:     SQL errors that name the file.
// Thread:     Restrict and NextBlock need one thread at a time. The const functions are for any thread.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/text/csv_layout.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/files/file_options.h"
#include "sqlgateway/storage/files/text_source.h"

namespace tusk::sql::files {

// The same limit as that of `tusk ingest load`.
inline constexpr size_t kMaxRecordBytes = 16 << 20;

struct TextBlock {
  // Whole records. In JSON, only whitespace stands between the objects. The bytes have not been checked to be UTF-8.
  std::string text{};
  // The position of the block in the file's text.
  uint64_t offset = 0;
  // The block ends a range, and the file continues.
  bool ends_range = false;
  bool ends_file = false;
};

// Returns the source that converts `head` and then the rest of `from`.
using TextConversion = std::function<std::unique_ptr<TextSource>(std::string head, std::unique_ptr<TextSource> from)>;

class TextFile {
 public:
  // The format of a Parquet file is recognized, but nothing else can be done with it here.
  static Result<std::unique_ptr<TextFile>> Open(std::unique_ptr<dfs::InputStream> in, std::string path,
                                                const FileOptions& options, std::span<const text::DeclaredColumn> declared,
                                                const TextConversion& convert = {});

  const std::string& path() const { return path_; }
  FileFormat format() const { return format_; }
  const text::CsvLayout& layout() const { return layout_; }
  // It is valid until Restrict or NextBlock is called.
  std::string_view sample() const { return text::SampleOf(pending_); }
  // Whether each JSON object stands on one line.
  bool has_json_lines() const { return json_framing_ == JsonFraming::kLines; }
  // Whether the text is the file's own bytes, so that reading it takes little time and can begin anywhere.
  bool is_plain() const { return is_plain_; }
  // Whether bytes that are invalid in UTF-8 are Windows-1252, because no encoding is stated and the sample is ASCII.
  bool may_be_latin() const { return may_be_latin_; }
  // Whether no encoding is stated, and the sample is neither UTF-8 nor UTF-16, so that the file is read as Windows-1252.
  bool has_assumed_latin() const { return has_assumed_latin_; }

  // Limits the file to the records that begin in this range of its bytes. If the file cannot be split, the range that begins at 0
  // gets all records, and the others get none.
  Status Restrict(uint64_t begin, uint64_t end);
  // Returns false at the end.
  Result<bool> NextBlock(TextBlock* block);

  // Returns the error with the file's name and the number of the line that follows `lines` line endings after `offset`. It reads the
  // file again to count the lines before the offset.
  Status ErrorAt(uint64_t offset, size_t lines, const Status& error) const;

 private:
  enum class JsonFraming : uint8_t { kLines, kObjects, kBeforeArray, kArrayStart, kAfterElement, kAfterComma, kAfterArray };

  TextFile(std::unique_ptr<dfs::InputStream> in, std::string path) : in_(std::move(in)), path_(std::move(path)) {}
  Status Detect(const FileOptions& options, std::span<const text::DeclaredColumn> declared);
  Status OpenText(const FileOptions& options);
  Status OpenSheet(const FileOptions& options);
  Status ConvertText(const TextConversion& convert);
  Status LeaveOutUnfinishedLine();
  std::unique_ptr<TextSource> OpenBytes() const;
  Status Fill(size_t bytes);
  Result<uint64_t> FindRecordStart(uint64_t offset) const;
  Result<size_t> CompleteJsonBytes();

  const std::unique_ptr<dfs::InputStream> in_;
  const std::string path_;
  FileFormat format_ = FileFormat::kUnknown;
  const compress::Format* compression_ = nullptr;
  std::optional<std::string> decoded_from_;
  std::optional<xlsx::SheetOptions> sheet_;
  // Whether positions in the text can be found by reading the file again.
  bool has_line_numbers_ = true;
  size_t byte_order_mark_bytes_ = 0;
  bool is_plain_ = false, may_be_latin_ = false, has_assumed_latin_ = false;
  text::CsvLayout layout_;
  JsonFraming json_framing_ = JsonFraming::kLines;

  std::unique_ptr<TextSource> source_;
  // The text that has been read but not returned, and its position.
  std::string pending_;
  uint64_t offset_ = 0;
  bool has_ended_ = false, ends_before_file_ = false;
};

// Adds the name of the file to the message of an error.
Status WithFileName(const std::string& path, const Status& error);

}  // namespace tusk::sql::files
