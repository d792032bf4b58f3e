// Describes text files as a TableData, so that the planner of stages can size, split and send them as it does the files of a Delta
// table. The snapshot exists only in memory: its fields have PostgreSQL's types, and its configuration holds the options.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/storage/files/file_options.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::engine {

struct TextColumn {
  std::string name;
  types::Type type{};
  // It is an error if a file or a JSON object lacks the column. Otherwise its value is NULL there.
  bool is_required = false;
};

// Where the columns of a scan come from, which decides what happens to a field that has no column.
enum class ColumnOrigin : uint8_t {
  kExternalTable,  // Such a field is ignored.
  kLoadedTable,    // It is an error, since its data would be lost.
  kInferred,       // It is an error, and so is a value that would have changed the type of its column.
};

struct TextTable {
  files::FileFormat format = files::FileFormat::kCsv;
  files::OptionList options{};
  ColumnOrigin origin = ColumnOrigin::kExternalTable;
  // The columns that are stored in the files.
  std::vector<TextColumn> columns{};
  // The columns that follow them in the scan. They are text, and their values are in DataFile::partition.
  std::vector<std::string> partition_columns{};
};

tables::Metadata ToMetadata(const TextTable& table);
bool IsTextTable(const tables::Metadata& metadata);
TextTable TextTableOf(const tables::Metadata& metadata);
// Returns the name of the table function that reads the data.
const char* ScanFunctionOf(const TableData& table);

text::ValueKind ValueKindOf(const types::Type& type);
std::vector<text::DeclaredColumn> DeclaredColumnsOf(const std::vector<TextColumn>& columns);

// The part of a file that a scan reads.
struct FileRange {
  // Tasks that read parts of a file must all find the same file at its path.
  uint64_t inode = 0;
  uint64_t begin = 0, end = UINT64_MAX;
};
FileRange RangeOf(const tables::DataFile& file);
void SetRange(const FileRange& range, tables::DataFile* file);

// Returns the ranges of files that one of `tasks` tasks reads. All tasks get the same number of bytes.
std::vector<tables::DataFile> SplitTextFiles(const std::vector<tables::DataFile>& files, uint32_t task, uint32_t tasks);

}  // namespace tusk::sql::engine
