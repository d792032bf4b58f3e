// Parses a record of COPY FROM into its fields.
//
// Source: PostgreSQL 15, COPY, "File Formats".
// Errors: 22P04.
// Thread: one.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/values/protocol/copy_format.h"

namespace tusk::sql {

class CopyFields {
 public:
  explicit CopyFields(const CopyFormat& format) : format_(format) {}

  // Parses a record that a CopySplitter has returned, and checks that it has a field for each column.
  Status Parse(std::string_view record);
  // Checks that the record has the names of the columns, for HEADER MATCH.
  Status MatchHeader(std::string_view record);

  // The fields stay valid until the next call, as long as the record does.
  const std::vector<std::optional<std::string_view>>& fields() const { return fields_; }
  // Whether a field has an octal or hexadecimal escape. It may then be invalid UTF-8, even if the record is valid.
  bool has_byte_escapes() const { return has_byte_escapes_; }

 private:
  void Split(std::string_view record, bool is_header);
  // These read the field that begins at `at` and has an escape or a quote. They leave `at` at its end.
  std::string_view Unescape(std::string_view record, size_t* at);
  std::string_view Unquote(std::string_view record, size_t* at);
  char TakeEscape(std::string_view record, size_t* at);

  const CopyFormat& format_;
  std::vector<std::optional<std::string_view>> fields_;
  // The fields that differ from their text in the record. It is never reallocated while a record is parsed.
  std::string decoded_;
  bool has_byte_escapes_ = false;
};

}  // namespace tusk::sql
