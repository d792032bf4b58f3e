// Rows in the form in which a client has sent them (protocol buffers, Arrow, JSON), told value by value in the order of the table's columns.
//
// Thread: one.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "ingest/write_api/rows/column.h"

namespace tusk::sql::ingest {

// What a column makes of it is in fit_value.h.
struct Scalar {
  enum class Type {
    kBool,      // integer
    kSigned,    // integer
    kUnsigned,  // integer, as uint64_t
    kFloat,     // real, which had 32 bits
    kDouble,    // real
    kText,      // text
    kBytes,     // text
    kEnum,      // integer, and its name as text
    kNumber,    // text: a number of JSON, or an exact one of Arrow
    kInstant,   // integer: microseconds since 1970
    kDuration,  // integer: microseconds, also since midnight
  };
  Type type = Type::kText;
  int64_t integer = 0;
  double real = 0;
  std::string_view text{};
  // For a decimal of Arrow, this is the scale of its type. Its text has no zeros at the end of its decimals.
  int64_t scale = 0;
};

class RowSink {
 public:
  virtual ~RowSink() = default;
  virtual void Null(const Column& column) = 0;
  virtual void Default(const Column& column) = 0;  // NULL where it has none
  virtual void Value(const Column& column, const Scalar& value) = 0;
  // A list's elements, or all fields of a struct, follow; then End. A row's own struct is not told.
  virtual void BeginList(const Column& column, size_t count) = 0;
  virtual void BeginStruct(const Column& column) = 0;
  virtual void End(const Column& column) = 0;
  // The row cannot be read on; whatever else is told of it means nothing.
  virtual void Fail(std::string problem) = 0;
};

// For each of the table's columns: whether a row without a value for it, though the writer knows it, gets the default instead of NULL.
using MissingMeansDefault = std::vector<bool>;

class RowSource {
 public:
  virtual ~RowSource() = default;
  virtual size_t size() const = 0;
  virtual void Read(size_t row, RowSink& sink) = 0;
  // As it came, for the dead letter of a row that Read fails at.
  virtual std::string_view Raw(size_t row) const = 0;
};

}  // namespace tusk::sql::ingest
