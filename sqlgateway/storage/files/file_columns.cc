#include "sqlgateway/storage/files/file_columns.h"

#include <algorithm>
#include <map>
#include <memory>
#include <mutex>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/csv_spelling.h"
#include "common/text/date_pattern.h"
#include "sqlgateway/storage/files/column_match.h"
#include "sqlgateway/storage/files/read_notices.h"
#include "sqlgateway/storage/files/text_file.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::files {
namespace {

constexpr size_t kMaxCachedFiles = 4096;
// Opening a file takes about as long as reading this much.
constexpr uint64_t kMinSampleCostBytes = 128 << 10;

text::TypeEvidence TypeOfCsvValue(std::string_view value, text::Spelling spelling, const FileOptions& options) {
  for (const std::string* pattern : {&options.timestamp_format, &options.date_format}) {
    if (const auto iso = pattern->empty() ? std::nullopt : text::ParseByDatePattern(value, *pattern))
      return text::TypeOfValue(*iso, {});
  }
  return text::TypeOfValue(value, spelling);
}

void InferCsvTypes(const TextFile& file, const FileOptions& options, std::vector<Shape>* columns) {
  const text::CsvLayout& layout = file.layout();
  const std::vector<std::optional<text::ValueKind>> undeclared(layout.width);
  const auto spellings = text::DetectSpellings(file.sample(), layout, undeclared, options.spelling);
  const bool keeps_text_cells = layout.is_workbook && options.spelling == text::Spelling() && options.date_format.empty() &&
                                options.timestamp_format.empty();
  std::string_view rows = file.sample().substr(layout.data_offset);
  for (text::CsvRecord record; !rows.empty(); record.clear()) {
    const text::CsvParse parse = layout.Parse(rows, &record);
    if (!parse.ok()) break;
    rows.remove_prefix(parse.bytes);
    // The scan reports or skips a row of the wrong width.
    if (!options.null_padding && !options.lenient && !text::CheckCsvWidth(record, layout.width).ok()) continue;
    for (size_t i = 0; i < std::min(record.size(), layout.width); ++i) {
      text::TypeEvidence& type = (*columns)[i].scalar;
      if (keeps_text_cells && record[i].quoted && layout.ValueOf(record[i])) type.Add({text::ValueType::kText, true});
      if (type.type != text::ValueType::kText)
        type.Add(TypeOfCsvValue(text::TrimSpaces(layout.ValueOf(record[i]).value_or("")), spellings[i], options));
    }
  }
}

Status InferJsonTypes(TextFile& file, Shape* row) {
  const size_t sample_bytes = file.sample().size();
  TextBlock block;
  TUSK_TRY(file.NextBlock(&block).status());
  for (size_t at = 0; (at = block.text.find_first_not_of(" \t\r\n", at)) < sample_bytes;) {
    std::string_view rest = std::string_view(block.text).substr(at);
    if (file.has_json_lines()) rest = rest.substr(0, rest.find('\n'));
    // The scan reports or skips a malformed line.
    const auto value = text::ParseJsonValue(rest);
    if (value.ok() && value->kind == text::JsonKind::kObject) row->Add(*value);
    at += value.ok() ? value->text.size() : rest.size();
  }
  if (row->kind == Shape::Kind::kObject) return OkStatus();
  return Refuse(sqlstate::kTooManyColumns, file.path() + ": its objects have too many different keys",
                "Declare the columns that you need.");
}

Result<FileColumns> DescribeFile(TextFile& file, const FileOptions& options, bool infers_types) {
  FileColumns found{.format = file.format()};
  if (file.has_assumed_latin() && !options.lenient) found.notices.push_back(AssumedLatinNotice(file.path()));
  if (file.layout().has_assumed_header) found.notices.push_back(AssumedHeaderNotice(file.path()));
  if (file.format() == FileFormat::kJson) {
    found.has_names = true;
    TUSK_TRY(InferJsonTypes(file, &found.row));
  } else if (file.format() == FileFormat::kCsv) {
    found.has_names = !file.layout().names.empty();
    for (std::string& name : FieldNames(file.layout()))
      found.row.parts.push_back({.name = std::move(name), .kind = Shape::Kind::kScalar});
    if (infers_types && !options.all_text) InferCsvTypes(file, options, &found.row.parts);
  } else if (file.format() == FileFormat::kLines) {
    found.row.parts.push_back({.name = "line"});
  }
  return found;
}

class FileColumnsCache {
 public:
  std::shared_ptr<const FileColumns> Find(const std::string& key) {
    const std::lock_guard lock(mutex_);
    const auto found = entries_.find(key);
    return found == entries_.end() ? nullptr : found->second;
  }
  void Add(const std::string& key, std::shared_ptr<const FileColumns> columns) {
    const std::lock_guard lock(mutex_);
    if (entries_.size() >= kMaxCachedFiles) entries_.clear();
    entries_[key] = std::move(columns);
  }

 private:
  std::mutex mutex_;
  std::map<std::string, std::shared_ptr<const FileColumns>> entries_;
};

std::string CacheKeyOf(const std::string& path, const dfs::InputStream& in, FileFormat format, const OptionList& options,
                       std::span<const text::DeclaredColumn> declared) {
  ByteWriter key;
  key.Text(path);
  for (const uint64_t number : {uint64_t{in.file().inode.value()}, in.length(), static_cast<uint64_t>(in.file().modified_ms),
                                static_cast<uint64_t>(format), uint64_t{options.size()}})
    key.Number(number);
  for (const auto& [name, value] : options) key.Text(name), key.Text(value);
  for (const text::DeclaredColumn& column : declared) key.Text(column.name), key.Number(static_cast<uint64_t>(column.kind));
  return key.Take();
}

// Without this check, the first rows of files without a header would silently become the names of columns.
Status CheckSharesAName(const FileColumns& all, const FileColumns& next, const std::string& path) {
  const auto is_known = [&all](const Shape& column) {
    return std::ranges::any_of(all.row.parts,
                               [&](const Shape& known) { return text::EqualsIgnoreCase(known.name, column.name); });
  };
  if (all.row.parts.empty() || next.row.parts.empty() || std::ranges::any_of(next.row.parts, is_known)) return OkStatus();
  return Refuse(sqlstate::kBadCopyFormat, path + ": its first row shares no name with the header of the files before it",
                "If the files have no header, set header = false.");
}

}  // namespace

Result<FileColumns> DescribeFiles(dfs::FileSystem& fs, std::span<const ListedFile> files, FileFormat format,
                                  const OptionList& options, std::span<const text::DeclaredColumn> declared,
                                  uint64_t budget_bytes) {
  static FileColumnsCache cache;
  TUSK_ASSIGN(const FileOptions parsed, ParseFileOptions(format, options));
  FileColumns all{.format = format};
  uint64_t spent_bytes = 0;
  for (const ListedFile& listed : files) {
    const std::string& path = listed.status.path;
    // Opening checks the user's permission, so the cache reveals nothing.
    TUSK_ASSIGN(auto in, fs.Open(path));
    if (in->length() == 0) continue;
    spent_bytes += std::clamp<uint64_t>(in->length(), kMinSampleCostBytes, text::kSampleBytes);
    const std::string key = CacheKeyOf(path, *in, format, options, declared);
    std::shared_ptr<const FileColumns> one = cache.Find(key);
    if (one == nullptr) {
      TUSK_ASSIGN(const auto file, TextFile::Open(std::move(in), path, parsed, declared));
      TUSK_ASSIGN(FileColumns described, DescribeFile(*file, parsed, declared.empty()));
      cache.Add(key, one = std::make_shared<const FileColumns>(std::move(described)));
    }
    if (all.format != FileFormat::kUnknown && one->format != all.format && !one->row.parts.empty() && !all.row.parts.empty()) {
      return Refuse(sqlstate::kWrongObjectType, path + " has the format " + std::string(NameOf(one->format)) +
                                                    ", but the files before it have " + std::string(NameOf(all.format)));
    }
    if (all.row.parts.empty()) all.format = one->format;
    if (IsEngineFormat(all.format) || all.format == FileFormat::kSequence) break;
    if (all.format == FileFormat::kCsv && declared.empty() && !parsed.csv.header) TUSK_TRY(CheckSharesAName(all, *one, path));
    all.has_names = all.has_names || one->has_names;
    all.row.Merge(one->row);
    all.notices.insert(all.notices.end(), one->notices.begin(), one->notices.end());
    if (spent_bytes >= budget_bytes && !all.row.parts.empty()) break;
  }
  return all;
}

}  // namespace tusk::sql::files
