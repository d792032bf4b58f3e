// Parses an XML part of a workbook in pieces, with bounded memory. Names lose their prefixes.
//
// Errors: kCorruption, and those of the reader and the handlers. Thread: one.
#pragma once

#include <expat.h>

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "common/xlsx/zip_archive.h"

namespace tusk::xlsx {

class Attributes {
 public:
  explicit Attributes(const char** pairs) : pairs_(pairs) {}
  // Returns an empty text for a missing attribute.
  std::string_view operator[](std::string_view name) const;

 private:
  const char** pairs_;
};

std::optional<uint32_t> ParseIndex(std::string_view digits);

struct XmlHandlers {
  std::function<Status(std::string_view name, Attributes attributes)> begin{};
  // This may be empty. `text` is what follows the previous tag.
  std::function<Status(std::string_view name, std::string_view text)> end{};
};

class XmlPart {
 public:
  XmlPart(MemberReader read, XmlHandlers handlers);
  XmlPart(const XmlPart&) = delete;
  ~XmlPart();

  // Returns false at the end.
  Result<bool> ParseMore();

 private:
  void OnTag(std::string_view name, const char** attributes);
  void Fail(Status status);

  const MemberReader read_;
  const XmlHandlers handlers_;
  XML_Parser parser_;
  std::string text_;
  size_t depth_ = 0, bytes_since_tag_ = 0;
  bool has_ended_ = false;
  Status failure_;
};

}  // namespace tusk::xlsx
