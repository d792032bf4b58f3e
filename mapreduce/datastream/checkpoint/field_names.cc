#include "mapreduce/datastream/checkpoint/field_names.h"

#include <map>
#include <vector>

namespace tusk::stream {
namespace {

// Returns the name that the text begins with, if ": " follows it.
std::string_view LeadingFieldName(std::string_view text) {
  const size_t end = text.find_first_of(" ,()[]<>:");
  return end != text.npos && text.substr(end).starts_with(": ") ? text.substr(0, end) : std::string_view();
}

// Maps each name, with those of the fields around it, to the numbers of the values that precede it.
std::map<std::string, std::vector<size_t>> PlacesOfFields(std::string_view type) {
  std::map<std::string, std::vector<size_t>> places;
  std::vector<std::string> paths = {""};
  std::string path;
  size_t values = 0;
  for (size_t i = 0; i < type.size(); ++i) {
    if (const std::string_view name = LeadingFieldName(type.substr(i)); !name.empty()) {
      path = (paths.back().empty() ? "" : paths.back() + ".") + std::string(name);
      places[path].push_back(values);
      i += name.size();
    } else if (type[i] == '(' || type[i] == '<') {
      paths.push_back(path);
    } else if ((type[i] == ')' || type[i] == '>') && paths.size() > 1) {
      paths.pop_back();
    } else if (type[i] == ',') {
      path = paths.back();
      ++values;
    }
  }
  return places;
}

}  // namespace

std::string WithoutFieldNames(std::string_view type) {
  if (type.find("Row[") != type.npos) return std::string(type);
  std::string bare;
  while (!type.empty()) {
    const size_t name = LeadingFieldName(type).size();
    if (name == 0) bare += type.front();
    type.remove_prefix(name == 0 ? 1 : name + 2);
  }
  return bare;
}

std::string WithoutElementTypes(std::string_view type) {
  std::string bare;
  size_t depth = 0;
  for (const char c : type) {
    if (c == '{' && (depth > 0 || bare.ends_with('>'))) ++depth;
    if (depth == 0) bare += c;
    if (c == '}' && depth > 0) --depth;
  }
  return bare;
}

std::optional<std::string> FindMovedField(std::string_view stored, std::string_view now) {
  const auto before = PlacesOfFields(stored);
  for (const auto& [name, places] : PlacesOfFields(now)) {
    const auto same = before.find(name);
    if (same != before.end() && same->second != places) return name;
  }
  return std::nullopt;
}

}  // namespace tusk::stream
