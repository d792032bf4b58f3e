// Converts the values of a typed file's field to the type of a column. Each file has its own conversions, because the files of a
// table can have different schemas.
//
// A value that does not have the column's type is converted as its text would be by COPY, so that 19.99 is no integer. The fields
// of structs are matched by name.
//
// Errors: 42804 if no value of the field's type could be converted, and otherwise those of the column's codec.
// Thread: one.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/formats/text_table.h"

namespace tusk::sql::engine {

// Returns the type that can hold all values of both types exactly, or nullopt.
std::optional<duckdb::LogicalType> CommonFieldType(const duckdb::LogicalType& a, const duckdb::LogicalType& b);
// Replaces SQLNULL by VARCHAR at all levels.
duckdb::LogicalType WithoutNullType(const duckdb::LogicalType& type);
duckdb::Vector MakeNullVector(const duckdb::LogicalType& type, size_t count);

struct ConversionRules {
  const CodecContext& context;
  ColumnOrigin origin = ColumnOrigin::kExternalTable;
  // A value that cannot be converted becomes NULL.
  bool lenient = false;
};

class FieldConversion {
 public:
  // `to` is the engine type of `declared`.
  static Result<FieldConversion> Make(const duckdb::LogicalType& from, const types::Type& declared, const duckdb::LogicalType& to,
                                      const ConversionRules& rules);

  // `values` is flat at all levels, and so is the result, which may share its memory.
  Result<duckdb::Vector> Convert(duckdb::Vector& values, size_t count);

 private:
  enum class Method : uint8_t { kNull, kKeep, kCast, kInput, kOutputInput, kEntries, kFields, kJson };

  FieldConversion(duckdb::LogicalType to, const ConversionRules& rules) : to_(std::move(to)), rules_(rules) {}
  Status PlanScalar(const duckdb::LogicalType& from, const types::Type& declared);
  Status PlanFields(const duckdb::LogicalType& from, const types::Type& declared);
  Status AddPart(const duckdb::LogicalType& from, const types::Type& declared, const duckdb::LogicalType& to);
  Status CheckText(duckdb::Vector& values, size_t count) const;
  Result<duckdb::Vector> Cast(duckdb::Vector& values, const duckdb::LogicalType& type, size_t count) const;
  Result<duckdb::Vector> ConvertThroughText(duckdb::Vector& values, size_t count);
  Result<duckdb::Vector> ConvertParts(duckdb::Vector& values, size_t count);

  duckdb::LogicalType to_;
  ConversionRules rules_;
  Method method_ = Method::kNull;
  std::unique_ptr<Codec> input_;
  OutputCodec output_;
  std::vector<FieldConversion> parts_;
  // For each field of a struct, the index of the file's field, which is too large if there is none.
  std::vector<size_t> sources_;
};

}  // namespace tusk::sql::engine
