// PostgreSQL's two text forms of COPY: "text", with tabs and backslashes, and CSV. Thread: values.
//
// Source: PostgreSQL 15, COPY, "File Formats".
#pragma once

#include <array>
#include <functional>
#include <string>
#include <string_view>

namespace tusk::sql::worker {

struct CopyFormat {
  bool csv = false;
  char delimiter = '\t', quote = '"', escape = '"';
  std::string null = "\\N";
  bool header = false;
};

// Writes rows for the client.
class CopyTextWriter {
 public:
  explicit CopyTextWriter(CopyFormat form);
  // `append` writes the value of a column behind the text, or answers false: it is NULL.
  void AppendRow(size_t columns, const std::function<bool(size_t column, std::string* out)>& append, std::string* out) const;

 private:
  void Escape(size_t begin, std::string* out) const;
  void Quote(size_t begin, std::string* out) const;

  const CopyFormat form_;
  std::array<bool, 256> special_{};  // bytes for which a value cannot stay as it is
};

// Turns the text form, which comes in pieces, into the CSV that the engine reads: comma, quotes around each value, nothing for NULL.
class CopyTextReader {
 public:
  explicit CopyTextReader(CopyFormat form) : form_(std::move(form)) {}
  std::string Feed(std::string_view bytes);
  std::string End();  // for a last line without an end

 private:
  void Value(std::string* out);
  void Line(std::string* out);

  const CopyFormat form_;
  std::string raw_, value_;  // of the value at hand, with and without escapes
  size_t values_ = 0;        // of this line
  bool escaped_ = false, ended_ = false;
  int digits_ = 0;  // of an octal or hexadecimal escape that is being read
  int code_ = 0;
  char base_ = 0;
};

}  // namespace tusk::sql::worker
