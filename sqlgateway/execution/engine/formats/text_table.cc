#include "sqlgateway/execution/engine/formats/text_table.h"

#include <algorithm>
#include <cinttypes>
#include <cstdio>
#include <cstdlib>

namespace tusk::sql::engine {
namespace {

const std::string kTextFormatKey = "tusk.text_scan.format", kTextOriginKey = "tusk.text_scan.origin",
                  kTextOptionPrefix = "tusk.text_scan.option.", kRequiredColumnKey = "tusk.required";

}  // namespace

tables::Metadata ToMetadata(const TextTable& table) {
  tables::Metadata metadata;
  metadata.configuration[kTextFormatKey] = files::NameOf(table.format);
  metadata.configuration[kTextOriginKey] = std::to_string(static_cast<int>(table.origin));
  for (const auto& [name, value] : table.options) metadata.configuration[kTextOptionPrefix + name] = value;
  for (const TextColumn& column : table.columns) {
    metadata.fields.push_back({column.name, types::TypeText(column.type)});
    if (column.is_required) metadata.fields.back().metadata[kRequiredColumnKey] = "true";
  }
  for (const std::string& name : table.partition_columns) metadata.fields.push_back({name, "text"});
  metadata.partition_columns = table.partition_columns;
  return metadata;
}

bool IsTextTable(const tables::Metadata& metadata) {
  return metadata.id.empty() && metadata.configuration.contains(kTextFormatKey) &&
         metadata.configuration.contains(kTextOriginKey);
}

TextTable TextTableOf(const tables::Metadata& metadata) {
  TextTable table{.format = files::FormatNamed(metadata.configuration.at(kTextFormatKey)),
                  .origin = static_cast<ColumnOrigin>(std::atoi(metadata.configuration.at(kTextOriginKey).c_str())),
                  .partition_columns = metadata.partition_columns};
  for (const auto& [key, value] : metadata.configuration) {
    if (key.starts_with(kTextOptionPrefix)) table.options.emplace_back(key.substr(kTextOptionPrefix.size()), value);
  }
  for (size_t i = 0; i + metadata.partition_columns.size() < metadata.fields.size(); ++i) {
    const tables::Field& field = metadata.fields[i];
    table.columns.push_back({field.name, types::ParseTypeText(field.type).value_or(types::Type{types::oid::kText}),
                             field.metadata.contains(kRequiredColumnKey)});
  }
  return table;
}

const char* ScanFunctionOf(const TableData& table) {
  const tables::Metadata& metadata = table.snapshot->metadata;
  if (!IsTextTable(metadata)) return "tusk_scan";
  return files::IsEngineFormat(files::FormatNamed(metadata.configuration.at(kTextFormatKey))) ? "tusk_typed_scan"
                                                                                              : "tusk_text_scan";
}

text::ValueKind ValueKindOf(const types::Type& type) {
  namespace oid = types::oid;
  if (type.is_array()) return text::ValueKind::kOther;
  switch (type.oid) {
    case oid::kText:
    case oid::kVarchar:
    case oid::kBpchar:
    case oid::kName:
    case oid::kChar:
    case oid::kBytea: return text::ValueKind::kText;
    case oid::kInt2:
    case oid::kInt4:
    case oid::kInt8:
    case oid::kFloat4:
    case oid::kFloat8:
    case oid::kNumeric: return text::ValueKind::kNumber;
    case oid::kDate:
    case oid::kTimestamp:
    case oid::kTimestampTz: return text::ValueKind::kDate;
    default: return text::ValueKind::kOther;
  }
}

std::vector<text::DeclaredColumn> DeclaredColumnsOf(const std::vector<TextColumn>& columns) {
  std::vector<text::DeclaredColumn> declared;
  for (const TextColumn& column : columns) declared.push_back({column.name, ValueKindOf(column.type)});
  return declared;
}

FileRange RangeOf(const tables::DataFile& file) {
  FileRange range;
  const int fields = std::sscanf(file.stats.c_str(), "[%" SCNu64 ",%" SCNu64 ",%" SCNu64, &range.inode, &range.begin, &range.end);
  return fields == 3 ? range : FileRange{};
}

void SetRange(const FileRange& range, tables::DataFile* file) {
  file->stats = "[" + std::to_string(range.inode) + "," + std::to_string(range.begin) + "," + std::to_string(range.end) + "]";
}

std::vector<tables::DataFile> SplitTextFiles(const std::vector<tables::DataFile>& files, uint32_t task, uint32_t tasks) {
  // A file that is being written can be listed as empty, and must belong to a task nevertheless.
  const auto weight = [](const tables::DataFile& file) { return std::max<uint64_t>(file.size, 1); };
  uint64_t total = 0;
  for (const tables::DataFile& file : files) total += weight(file);
  const uint64_t share = (total + tasks - 1) / tasks, first = share * task, last = first + share;
  std::vector<tables::DataFile> mine;
  uint64_t start = 0;
  for (const tables::DataFile& file : files) {
    const uint64_t end = start + weight(file);
    if (start < last && end > first) {
      tables::DataFile& part = mine.emplace_back(file);
      part.size = std::min(end, last) - std::max(start, first);
      SetRange({RangeOf(file).inode, std::max(start, first) - start, end <= last ? UINT64_MAX : last - start}, &part);
    }
    start = end;
  }
  return mine;
}

}  // namespace tusk::sql::engine
