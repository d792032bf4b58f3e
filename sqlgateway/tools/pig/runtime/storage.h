// The loaders and storers that the runtime knows, with their options, and how each divides a record into fields.
//
// Errors: kUnimplemented for an unknown class and kInvalidArgument for its arguments, both with their position.
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/byte_codec.h"
#include "common/base/result.h"
#include "sqlgateway/tools/pig/compiler/plan.h"

namespace tusk::sql::pig {

enum class StorageFormat : uint8_t {
  kDelimited,  // PigStorage and PigStreaming
  kLines,      // TextLoader
  kCsv,        // CSVExcelStorage and CSVLoader
  kJson,       // JsonLoader and JsonStorage
  kTable,      // HCatLoader and HCatStorer. The rows for a table are written as CSV for COPY.
  kTuples,     // DUMP and PigDump
  kChunks,     // the engine's own chunks, for temporary results
};

struct Storage {
  enum class Tag : uint8_t { kNone, kFile, kPath };
  StorageFormat format = StorageFormat::kDelimited;
  char delimiter = '\t';
  // What the first field says about the file of a row.
  Tag tag = Tag::kNone;
  // Whether the directory must have, or gets, the file .pig_schema.
  bool has_schema_file = false;
  bool ignores_schema_file = false;
  bool overwrites = false;
  bool is_multiline = false;
  bool has_header = false;
  // For CSVLoader, a delimiter at the end of a line begins no field.
  bool drops_empty_end = false;
  bool ends_with_crlf = false;
  bool converts_line_ends = false;
  // This is the schema of JsonLoader, or the partition of HCatStorer.
  std::string argument{};
};

Result<Storage> ParseLoader(const syntax::Function& function);
Result<Storage> ParseStorer(const syntax::Function& function);

// These send a storage and a schema to the tasks of a job, which are of the same build.
void PutStorage(const Storage& storage, const Schema& schema, ByteWriter& out);
void TakeStorage(ByteReader& in, Storage* storage, Schema* schema);

// Appends the first `limit` fields. An empty field has no data, because it is NULL.
void SplitDelimited(std::string_view line, char delimiter, size_t limit, std::vector<std::string_view>* fields);
// Appends all fields, which point into `buffer`. Returns false if the record ends inside quotes.
bool SplitCsv(std::string_view record, char delimiter, std::string* buffer, std::vector<std::string_view>* fields);

// Divides the location of a LOAD at the commas that are outside of braces.
std::vector<std::string> SplitLocations(std::string_view locations);

}  // namespace tusk::sql::pig
