#include "common/http/status_page.h"

#include <boost/json.hpp>

#include <algorithm>
#include <array>
#include <cstdio>
#include <vector>

#include "common/http/page_frame.h"
#include "common/http/url.h"

namespace tusk::http {
namespace {

namespace json = boost::json;

constexpr size_t kMaxRows = 500;
constexpr size_t kMaxColumns = 24;

// "underReplicated" says the same as "under_replicated" before it, for programs.
bool IsRepeated(std::string_view name) {
  return std::any_of(name.begin(), name.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
}

// "under_replicated" reads "under replicated"; units are shown with the value.
std::string Heading(std::string_view name) {
  for (const std::string_view unit : {"_bytes", "_ms"}) {
    if (name.ends_with(unit)) name.remove_suffix(unit.size());
  }
  std::string text(name);
  std::replace(text.begin(), text.end(), '_', ' ');
  return EscapeHtml(text);
}

std::string BytesText(double bytes) {
  static constexpr const char* kUnits[] = {"B", "KiB", "MiB", "GiB", "TiB", "PiB"};
  size_t unit = 0;
  for (; bytes >= 1024 && unit + 1 < std::size(kUnits); ++unit) bytes /= 1024;
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), unit == 0 || bytes >= 100 ? "%.0f %s" : "%.1f %s", bytes, kUnits[unit]);
  return text.data();
}

std::string NumberText(std::string_view name, const json::value& value) {
  const bool whole = value.is_int64() || value.is_uint64();
  if (whole && (name.ends_with("_bytes") || name == "bytes")) {
    return BytesText(value.to_number<double>());
  }
  // Moments are counted since 1970, durations from nothing.
  constexpr int64_t kSeptember2001 = 1'000'000'000'000;
  if (value.is_int64() && name.ends_with("_ms")) {
    const int64_t ms = value.get_int64();
    return ms >= kSeptember2001 ? MomentText(ms) : std::to_string(ms) + " ms";
  }
  return json::serialize(value);
}

// A list in one line, an object with a line for each member.
std::string ValueHtml(std::string_view name, const json::value& value) {
  std::string html;
  switch (value.kind()) {
    case json::kind::null: return "";
    case json::kind::bool_: return value.get_bool() ? "yes" : "no";
    case json::kind::array:
      for (const json::value& item : value.get_array()) html += (html.empty() ? "" : ", ") + ValueHtml(name, item);
      return html;
    case json::kind::object:
      for (const auto& member : value.get_object()) {
        if (IsRepeated(member.key())) continue;
        html += "<div>" + Heading(member.key()) + " " + ValueHtml(member.key(), member.value()) + "</div>";
      }
      return html;
    case json::kind::string: break;
    default: return EscapeHtml(NumberText(name, value));
  }
  const std::string text = EscapeHtml(std::string(value.get_string()));
  // Only these two are ours; any other text may be somebody's.
  const bool link = (name == "page" || name == "log") && (text.starts_with('/') || text.starts_with("http://"));
  return link ? "<a href=\"" + text + "\">" + text + "</a>" : text;
}

std::string Cell(std::string_view name, const json::value* value) {
  if (value == nullptr) return "<td></td>";
  return (value->is_number() ? "<td class=n>" : "<td>") + ValueHtml(name, *value) + "</td>";
}

bool IsTable(const json::value& value) {
  if (!value.is_array() || value.get_array().empty()) return false;
  const json::array& rows = value.get_array();
  return std::all_of(rows.begin(), rows.end(), [](const json::value& row) { return row.is_object(); });
}

std::string PairTable(const json::object& object) {
  std::string out;
  for (const auto& member : object) {
    if (IsTable(member.value()) || IsRepeated(member.key())) continue;
    out += "<tr><th scope=row>" + Heading(member.key()) + "</th>" + Cell(member.key(), &member.value()) + "</tr>\n";
  }
  return out.empty() ? out : "<table class=pairs>\n" + out + "</table>\n";
}

std::string ListTable(std::string_view name, const json::array& rows) {
  // The columns in the order in which they first appear.
  std::vector<std::string> columns;
  for (const json::value& row : rows) {
    for (const auto& member : row.get_object()) {
      const std::string key(member.key());
      const bool known = std::find(columns.begin(), columns.end(), key) != columns.end();
      if (columns.size() < kMaxColumns && !known && !IsRepeated(key)) columns.push_back(key);
    }
  }
  const std::string heading = Heading(name);
  std::string out = "<h2>" + heading + " (" + std::to_string(rows.size()) + ")</h2>\n";
  out += "<div class=wide role=region tabindex=0 aria-label=\"" + heading + "\"><table>\n<thead><tr>";
  for (const std::string& column : columns) out += "<th scope=col>" + Heading(column) + "</th>";
  out += "</tr></thead>\n<tbody>\n";
  for (size_t i = 0; i < std::min(rows.size(), kMaxRows); ++i) {
    out += "<tr>";
    for (const std::string& column : columns) out += Cell(column, rows[i].get_object().if_contains(column));
    out += "</tr>\n";
  }
  out += "</tbody></table></div>\n";
  if (rows.size() > kMaxRows) {
    out += "<p>The first " + std::to_string(kMaxRows) + " rows; /status.json has all.</p>\n";
  }
  return out;
}

std::string Figures(const std::string& status_json) {
  boost::system::error_code error;
  const json::value status = json::parse(status_json, error);
  if (error || !status.is_object()) return "<pre>" + EscapeHtml(status_json) + "</pre>\n";
  std::string out = PairTable(status.get_object());
  for (const auto& member : status.get_object()) {
    if (IsTable(member.value()) && !IsRepeated(member.key())) out += ListTable(member.key(), member.value().get_array());
  }
  return out;
}

}  // namespace

std::string StatusPage(std::string_view title, const Status& ready, const std::string& status_json) {
  const std::string health =
      ready.ok() ? "good><strong>Ready.</strong>" : "bad><strong>Not ready:</strong> " + EscapeHtml(ready.message());
  return FramePage({.title = std::string(title), .links = {{"/", "Overview"}}},
                   "<h1>" + EscapeHtml(title) + "</h1>\n<ul class=notes aria-label=Health><li class=" + health + "</li></ul>\n" +
                       Figures(status_json));
}

}  // namespace tusk::http
