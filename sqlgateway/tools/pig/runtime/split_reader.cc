#include "sqlgateway/tools/pig/runtime/split_reader.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/compress/format.h"
#include "common/text/encoding.h"
#include "dfs/protocol/path.h"
#include "mapreduce/io/line_reader.h"
#include "sqlgateway/execution/engine/functions/array_shape.h"
#include "sqlgateway/execution/jobs/exchange.h"
#include "sqlgateway/tools/pig/runtime/vectors.h"
#include "sqlgateway/tools/pig/runtime/warnings.h"

namespace tusk::sql::pig {
namespace {

// A row's `pos` has the number of its file above these bits, and its offset or line in them.
constexpr int kOffsetBits = 42;
constexpr size_t kMaxMultilineBytes = 64 << 20, kMaxChunkTextBytes = 16 << 20;

class TextSplitReader final : public SplitReader {
 public:
  TextSplitReader(dfs::FileSystem& files, const ScanSpec& spec, const std::vector<size_t>& columns, mr::InputSplit split,
                  uint64_t file_number)
      : files_(files),
        spec_(spec),
        columns_(columns),
        split_(std::move(split)),
        file_position_(file_number << kOffsetBits),
        is_compressed_(compress::FormatOfFile(split_.path) != nullptr),
        tag_(spec.storage.tag == Storage::Tag::kFile ? std::string(dfs::PathName(split_.path)) : spec.uri + split_.path),
        row_type_{.type = TypeKind::kTuple, .children = spec.schema},
        lines_(files, split_, progress_) {
    for (const size_t column : columns) {
      if (column < width()) wanted_fields_ = spec.schema.empty() ? SIZE_MAX : std::max(wanted_fields_, column + 1);
    }
  }
  ~TextSplitReader() override {
    for (auto& entry : warnings_) AddWarning(std::move(entry.second));
  }

  Result<size_t> Read(duckdb::DataChunk& out) override {
    std::vector<engine::ValueOut> cells;
    for (duckdb::Vector& vector : out.data) cells.emplace_back(vector);
    size_t row = 0;
    for (size_t bytes = 0; row < STANDARD_VECTOR_SIZE && bytes < kMaxChunkTextBytes && lines_.Next();) {
      if (spec_.storage.has_header && lines_.line() == spec_.header) continue;
      line_number_ = lines_.records();
      const uint64_t position = file_position_ + (is_compressed_ ? line_number_ : lines_.line_offset());
      TUSK_TRY(SplitRecord());
      bytes += record_.size();
      for (size_t i = 0; i < columns_.size(); ++i) {
        cells[i].row = row;
        if (columns_[i] < width()) {
          TUSK_TRY(WriteColumn(columns_[i], cells[i]));
        } else if (columns_[i] == width()) {
          cells[i].Set(position);
        } else {
          duckdb::FlatVector::SetNull(cells[i].vector, row, true);
        }
      }
      ++row;
    }
    TUSK_TRY(lines_.status());
    out.SetChildCardinality(row);
    return row;
  }

 private:
  size_t width() const { return std::max<size_t>(spec_.schema.size(), 1); }

  Status SplitRecord() {
    const Storage& storage = spec_.storage;
    record_ = lines_.line();
    fields_.clear();
    if (storage.tag != Storage::Tag::kNone) fields_.emplace_back(tag_);
    if (storage.format == StorageFormat::kDelimited) {
      SplitDelimited(record_, storage.delimiter, wanted_fields_, &fields_);
    } else if (storage.format == StorageFormat::kLines) {
      fields_.push_back(record_);
    } else if (storage.format == StorageFormat::kCsv) {
      TUSK_TRY(SplitCsvRecord());
      if (storage.drops_empty_end && fields_.back().empty() && !record_.ends_with('"')) fields_.pop_back();
    }
    is_utf8_ = IsUtf8(record_);
    if (storage.format == StorageFormat::kJson) ParseJsonRecord();
    return OkStatus();
  }

  Status SplitCsvRecord() {
    const auto split = [this] {
      fields_.clear();
      return SplitCsv(record_, spec_.storage.delimiter, &unquoted_, &fields_);
    };
    if (split()) return OkStatus();
    if (!spec_.storage.is_multiline) {
      Warn("lack a closing quote; if fields have line breaks, use 'YES_MULTILINE'", 1, fields_.back());
      return OkStatus();
    }
    joined_ = record_;
    while (joined_.size() <= kMaxMultilineBytes && lines_.Next()) {
      record_ = joined_.append("\n").append(lines_.line());
      // The new line is tried alone first, so that a long field takes linear time.
      fields_.clear();
      if (SplitCsv("\"" + std::string(lines_.line()), spec_.storage.delimiter, &unquoted_, &fields_) && split())
        return OkStatus();
    }
    TUSK_TRY(lines_.status());
    return ErrorInLine(sqlstate::kBadCopyFormat, "a quote is not closed within 64 MiB or before the end of the file");
  }

  void ParseJsonRecord() {
    if (!is_utf8_) record_ = joined_ = Repair(record_);
    record_.remove_prefix(std::min(record_.find_first_not_of(" \t"), record_.size()));
    const auto json = text::ParseJsonValue(record_);
    Losses losses;
    const bool is_object = json.ok() && json->kind == text::JsonKind::kObject;
    json_row_ = is_object ? DatumOfJson(*json, row_type_, &losses) : Datum{};
    json_row_.items.resize(width());
    if (!is_object) Warn("became a row of NULLs, because the line is not a JSON object", 1, record_);
    if (is_object && record_.find_first_not_of(" \t", json->text.size()) != record_.npos)
      Warn("after the first JSON object of a line could not be read", 1, record_.substr(json->text.size()));
    if (losses.values > 0) Warn("of JSON became NULL, because the schema has another type", losses.values, record_);
    if (losses.has_misplaced_member)
      Warn("of JSON went into other fields than the keys name, because JsonLoader reads by position", 1, record_);
  }

  Status WriteColumn(size_t column, const engine::ValueOut& out) {
    if (spec_.storage.format == StorageFormat::kJson) {
      WriteDatum(json_row_.items[column], spec_.schema[column], out);
      return OkStatus();
    }
    if (!spec_.schema.empty()) return WriteField(column, spec_.schema[column], out);
    engine::ValueOut element = engine::AppendArray(out, std::array{fields_.size()});
    for (size_t i = 0; i < fields_.size(); ++i, ++element.row) TUSK_TRY(WriteField(i, ElementOf(row_type_), element));
    return OkStatus();
  }

  Status WriteField(size_t index, const Field& type, const engine::ValueOut& out) {
    std::string_view field = index < fields_.size() ? fields_[index] : std::string_view();
    if (field.data() == nullptr) {
      duckdb::FlatVector::SetNull(out.vector, out.row, true);
      return OkStatus();
    }
    const auto name = [&] { return type.name.empty() ? "$" + std::to_string(index) : type.name; };
    if (!is_utf8_ && !IsUtf8(field)) {
      // Pig keeps the bytes of a bytearray, but the engine's texts cannot hold them.
      if (type.type == TypeKind::kBytearray) {
        return ErrorInLine(sqlstate::kBadEncoding, "the bytearray " + name() +
                                                       " is not UTF-8; convert the file (iconv -f latin1 -t UTF-8), or load the "
                                                       "field as a chararray, in which such bytes become U+FFFD");
      }
      field = repaired_ = Repair(field);
    }
    Losses losses;
    WriteParsed(field, type, CastFrom::kBytearray, out, &losses);
    if (losses.values > 0) Warn("of " + name() + ":" + TypeWord(type) + " became NULL", losses.values, field);
    return OkStatus();
  }

  std::string Repair(std::string_view bytes) {
    std::string valid = text::ReplaceInvalidUtf8(bytes);
    Warn("had bytes that are not UTF-8, which became U+FFFD", 1, valid);
    return valid;
  }

  void Warn(const std::string& what, uint64_t count, std::string_view value) {
    Warning& warning = warnings_[what];
    if (warning.count == 0)
      warning = {what, 0, std::string(value), {split_.path, split_.offset, line_number_, spec_.shown_as}, split_.length};
    warning.count += count;
  }

  Status ErrorInLine(std::string_view code, const std::string& message) {
    return Refuse(code, InputLineText(files_, {split_.path, split_.offset, line_number_, spec_.shown_as}) + ": " + message);
  }

  dfs::FileSystem& files_;
  const ScanSpec& spec_;
  const std::vector<size_t>& columns_;
  const mr::InputSplit split_;
  const uint64_t file_position_;
  const bool is_compressed_;
  const std::string tag_;
  const Field row_type_;
  mr::TaskProgress progress_;
  mr::LineReader lines_;
  size_t wanted_fields_ = 0;
  std::map<std::string, Warning> warnings_;

  // These describe the current record. A field without data is NULL.
  uint64_t line_number_ = 0;
  std::string_view record_;
  bool is_utf8_ = true;
  std::vector<std::string_view> fields_;
  Datum json_row_;
  std::string joined_, unquoted_, repaired_;
};

// A chunk follows its length, and belongs to the split in which that begins.
class ChunkSplitReader final : public SplitReader {
 public:
  ChunkSplitReader(duckdb::ClientContext& client, dfs::FileSystem& files, const std::vector<size_t>& columns,
                   mr::InputSplit split)
      : client_(client), files_(files), columns_(columns), split_(std::move(split)) {}

  Result<size_t> Read(duckdb::DataChunk& out) override {
    if (file_ == nullptr) {
      TUSK_ASSIGN(file_, mr::OpenInput(files_, split_));
    }
    while (offset_ < split_.offset + split_.length) {
      const bool is_ours = offset_ >= split_.offset;
      TUSK_TRY(Fill(sizeof(uint64_t)));
      if (!is_ours) {
        offset_ += BigEndian(bytes_);
        continue;
      }
      TUSK_TRY(Fill(BigEndian(bytes_)));
      const auto chunk = jobs::DecodeChunk(client_, bytes_);
      for (size_t i = 0; i < columns_.size(); ++i) {
        if (columns_[i] < chunk->ColumnCount()) {
          out.data[i].Reference(chunk->data[columns_[i]]);
        } else {
          out.data[i].Reference(duckdb::Value(out.data[i].GetType()), duckdb::count_t(chunk->size()));
        }
      }
      out.CheckCardinality(chunk->size());
      return chunk->size();
    }
    return size_t{0};
  }

 private:
  Status Fill(uint64_t count) {
    if (count > split_.file_length - offset_) return Corruption("the temporary result " + split_.path + " is cut off");
    bytes_.resize(count);
    TUSK_ASSIGN(const size_t read, file_->ReadAt(offset_, std::as_writable_bytes(std::span(bytes_))));
    offset_ += count;
    return read == count ? OkStatus() : Corruption("the temporary result " + split_.path + " has shrunk");
  }

  duckdb::ClientContext& client_;
  dfs::FileSystem& files_;
  const std::vector<size_t>& columns_;
  const mr::InputSplit split_;
  std::unique_ptr<dfs::InputStream> file_;
  uint64_t offset_ = 0;
  std::string bytes_;
};

}  // namespace

std::unique_ptr<SplitReader> SplitReader::Open(duckdb::ClientContext& client, dfs::FileSystem& files, const ScanSpec& spec,
                                               const std::vector<size_t>& columns, mr::InputSplit split, uint64_t file_number) {
  if (spec.storage.format == StorageFormat::kChunks)
    return std::make_unique<ChunkSplitReader>(client, files, columns, std::move(split));
  return std::make_unique<TextSplitReader>(files, spec, columns, std::move(split), file_number);
}

}  // namespace tusk::sql::pig
