#include "sqlgateway/execution/warehouse/names/search_path.h"

#include <utility>

#include "common/text/ascii.h"

namespace tusk::sql::warehouse {

std::vector<std::string> ParseSearchPath(std::string_view text, const std::string& user) {
  std::vector<std::string> path;
  for (size_t at = 0; at < text.size();) {
    std::string name;
    while (at < text.size() && (text[at] == ' ' || text[at] == ',')) ++at;
    if (at == text.size()) break;
    if (text[at] == '"') {
      for (++at; at < text.size() && (text[at] != '"' || (at + 1 < text.size() && text[at + 1] == '"' && ++at)); ++at)
        name += text[at];
      ++at;
    } else {
      for (; at < text.size() && text[at] != ',' && text[at] != ' '; ++at) name += text::ToLower(text[at]);
    }
    if (name == "$user") name = user;
    if (!name.empty()) path.push_back(std::move(name));
  }
  return path;
}

}  // namespace tusk::sql::warehouse
