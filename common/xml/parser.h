// Parses XML in pieces, with bounded memory. Names lose their prefixes.
//
// Errors: kCorruption, and those of the reader and the handlers. Thread: one.
#pragma once

#include <expat.h>

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::xml {

class Attributes {
 public:
  explicit Attributes(const char** pairs) : pairs_(pairs) {}
  // Returns an empty text for a missing attribute.
  std::string_view operator[](std::string_view name) const;

 private:
  const char** pairs_;
};

std::optional<uint32_t> ParseIndex(std::string_view digits);

struct Handlers {
  std::function<Status(std::string_view name, Attributes attributes)> begin{};
  // This may be empty. `text` is what follows the previous tag.
  std::function<Status(std::string_view name, std::string_view text)> end{};
};

class Parser {
 public:
  // `read` returns the next piece, or nothing at the end. Errors call the text `subject`, such as "the workbook".
  Parser(std::function<Result<std::string>()> read, Handlers handlers, std::string subject);
  Parser(const Parser&) = delete;
  ~Parser();

  // Returns false at the end.
  Result<bool> ParseMore();

 private:
  void OnTag(std::string_view name, const char** attributes);
  void Fail(Status status);

  const std::function<Result<std::string>()> read_;
  const Handlers handlers_;
  const std::string subject_;
  XML_Parser parser_;
  std::string text_;
  size_t depth_ = 0, bytes_since_tag_ = 0;
  bool has_ended_ = false;
  Status failure_;
};

// Calls `visit` at the end of each element, with a path such as "/Error/Code".
Status VisitElements(std::string_view xml, std::string subject,
                     const std::function<Status(const std::string& path, std::string_view text)>& visit);

}  // namespace tusk::xml
