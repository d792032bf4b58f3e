// Writes the data of COPY TO in the formats text, csv and binary.
//
// Source: PostgreSQL 15, COPY, "File Formats".
// Thread: any.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "sqlgateway/values/protocol/copy_format.h"

namespace tusk::sql {

class CopyWriter {
 public:
  explicit CopyWriter(CopyFormat format);

  // These append what comes before the first row and after the last one, which may be nothing.
  void AppendHeader(std::string* out) const;
  void AppendTrailer(std::string* out) const;
  // `values` has a value for each column, framed as in value_bytes.h. They are in binary form if the format is binary.
  void AppendRow(std::string_view values, std::string* out) const;

 private:
  void AppendField(std::string_view value, const CopyColumn& column, std::string* out) const;
  void AppendEscaped(std::string_view value, std::string* out) const;
  void AppendQuoted(std::string_view value, std::string* out) const;

  const CopyFormat format_;
  // The bytes that make a value need escapes or quotes.
  std::array<bool, 256> is_special_{};
};

}  // namespace tusk::sql
