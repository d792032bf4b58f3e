// Writes the XML of a reply.
//
// Thread: one.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/http/http_server.h"

namespace tusk::dfs::s3gateway {

inline constexpr std::string_view kXmlDeclaration = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

// The names of elements must outlive the writer.
class XmlWriter {
 public:
  explicit XmlWriter(std::string_view root);

  XmlWriter& Begin(std::string_view name);
  XmlWriter& End();
  XmlWriter& Text(std::string_view name, std::string_view text);
  XmlWriter& TextUnlessEmpty(std::string_view name, std::string_view text) { return text.empty() ? *this : Text(name, text); }
  XmlWriter& Number(std::string_view name, uint64_t number) { return Text(name, std::to_string(number)); }
  XmlWriter& Flag(std::string_view name, bool flag) { return Text(name, flag ? "true" : "false"); }
  XmlWriter& User(std::string_view name, std::string_view user) {
    return Begin(name).Text("ID", user).Text("DisplayName", user).End();
  }
  XmlWriter& Characters(std::string_view text);

  // Ends the root element.
  http::Response Finish(int status = 200);

 private:
  std::string xml_;
  std::vector<std::string_view> open_;
};

}  // namespace tusk::dfs::s3gateway
