// An open file that states the types of its own fields: Avro or ORC. Values are read in these types, and converted afterwards.
//
// Errors: those of the format's reader. The caller adds the name of the file.
// Thread: one.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include <duckdb/common/types/data_chunk.hpp>
#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/files/file_options.h"

namespace tusk::sql::engine {

using TypedFields = duckdb::child_list_t<duckdb::LogicalType>;

// The limit on the nesting of a field's type.
inline constexpr int kMaxFieldDepth = 24;

class TypedFile {
 public:
  virtual ~TypedFile() = default;

  // The fields of a row. One that can only be NULL has the type SQLNULL.
  virtual const TypedFields& fields() const = 0;
  // Whether the writer made up the names of the fields, so that only their positions mean something.
  virtual bool has_placeholder_names() const { return false; }

  // Chooses the fields to read, in ascending order, and the blocks or stripes that begin in a range of bytes.
  virtual Status Select(const std::vector<size_t>& fields, uint64_t begin, uint64_t end) = 0;
  // Fills an empty chunk that has a flat vector for each selected field. Returns the number of rows, which is 0 at the end.
  // Text has not been checked to be UTF-8.
  virtual Result<size_t> Read(duckdb::DataChunk& rows) = 0;
};

// Opens a file of the format of `options`, which is Avro or ORC.
Result<std::unique_ptr<TypedFile>> OpenTypedFile(std::unique_ptr<dfs::InputStream> in, const files::FileOptions& options);
Result<std::unique_ptr<TypedFile>> OpenAvroFile(std::unique_ptr<dfs::InputStream> in, const files::FileOptions& options);
// Errors: 0A000 in a build without the ORC library.
Result<std::unique_ptr<TypedFile>> OpenOrcFile(std::unique_ptr<dfs::InputStream> in);

// Returns the index of the field with this name in any letter case, or fields.size().
size_t FindTypedField(const TypedFields& fields, std::string_view name);
// Errors: 42701 if the name is empty, or differs from an earlier one only in its letter case.
Status AddTypedField(const std::string& name, const duckdb::LogicalType& type, TypedFields* fields);
// Adds the name of a field to the message of an error.
Status WithFieldName(const std::string& name, const Status& error);

// These return an error for a value that the SQL type cannot have.
Status SetDecimal(duckdb::Vector& vector, size_t row, __int128 unscaled);
Status CheckDateRange(int64_t days);
Status CheckTimestampRange(int64_t micros);

}  // namespace tusk::sql::engine
