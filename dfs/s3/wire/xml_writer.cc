#include "dfs/s3/wire/xml_writer.h"

#include <glog/logging.h>

#include <utility>

#include "common/base/json_text.h"

namespace tusk::dfs::s3gateway {

// Clients find an error's elements only without a namespace.
XmlWriter::XmlWriter(std::string_view root) : xml_(kXmlDeclaration), open_{root} {
  xml_.append("<").append(root).append(root == "Error" ? ">" : " xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">");
}

XmlWriter& XmlWriter::Begin(std::string_view name) {
  xml_.append("<").append(name).append(">");
  open_.push_back(name);
  return *this;
}

XmlWriter& XmlWriter::End() {
  CHECK(!open_.empty());
  xml_.append("</").append(open_.back()).append(">");
  open_.pop_back();
  return *this;
}

XmlWriter& XmlWriter::Text(std::string_view name, std::string_view text) { return Begin(name).Characters(text).End(); }

// Like S3, it writes control characters as references, which XML 1.0 forbids. A client avoids them with encoding-type=url.
XmlWriter& XmlWriter::Characters(std::string_view text) {
  while (!text.empty()) {
    const auto byte = static_cast<unsigned char>(text.front());
    const size_t length = byte < 0x80 ? 1 : Utf8SequenceLength(text);
    if (length == 0) {
      xml_.append("\uFFFD");
    } else if (byte == '<' || byte == '>' || byte == '&' || byte == '"') {
      xml_.append(byte == '<' ? "&lt;" : byte == '>' ? "&gt;" : byte == '&' ? "&amp;" : "&quot;");
    } else if (byte < ' ') {
      xml_.append("&#").append(std::to_string(byte)).append(";");
    } else {
      xml_.append(text.substr(0, length));
    }
    text.remove_prefix(length == 0 ? 1 : length);
  }
  return *this;
}

http::Response XmlWriter::Finish(int status) {
  End();
  CHECK(open_.empty());
  return {.status = status, .content_type = "application/xml", .body = std::move(xml_)};
}

}  // namespace tusk::dfs::s3gateway
