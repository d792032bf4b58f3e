#include "cluster/console/web/frame.h"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <utility>

#include "common/http/page_files.h"
#include "common/http/url.h"

namespace tusk::console {
namespace {

constexpr std::pair<std::string_view, std::string_view> kSections[] = {{"/", "Health"},
                                                                       {"/nodes", "Nodes"},
                                                                       {"/explorer", "Files"},
                                                                       {"/jobs", "Jobs"},
                                                                       {"/streams", "Streams"},
                                                                       {"/tables", "Tables"},
                                                                       {"/sql", "SQL"},
                                                                       {"/lineage", "Lineage"},
                                                                       {"/flows", "Workflows"},
                                                                       {"/sorted-tables", "Sorted tables"},
                                                                       {"/coordination", "Coordination"}};

constexpr ScriptView kScriptViews[] = {
    {"/", "Health", "/", "health_view.js", ""},
    {"/nodes", "Nodes", "/nodes", "nodes_view.js", ""},
    {"/streams", "Streams", "/streams", "streams_view.js", ""},
    {"/gateway", "SQL gateway", "/nodes", "gateway_view.js", ""},
    {"/ingest", "Ingest", "/streams", "ingest_view.js", ""},
    {"/sorted-tables", "Sorted tables", "/sorted-tables", "tablets_view.js", ""},
    {"/coordination", "Coordination", "/coordination", "coordination_view.js", ""},
    {"/znodes", "Znodes", "/coordination", "znodes_view.js", ""},
    {"/sql", "SQL", "/sql", "sql_editor.js", "codemirror.css show-hint.css tabulator.css sql.css"},
    {"/tables", "Tables", "/tables", "sql_catalog.js", "tabulator.css sql.css"},
    {"/lineage", "Lineage", "/lineage", "lineage_view.js", "lineage.css"},
    {"/backups", "Backups", "/", "backups_view.js", ""},
    {"/queries", "Queries", "/sql", "sql_profile.js", "sql.css"},
};

constexpr std::string_view kConsoleHead =
    "<link rel=stylesheet href=/assets/console.css><script type=module src=/assets/console.js></script>\n";

std::string ConsoleHeader(std::string_view section, const Caller& caller) {
  std::string header = "<header class=console data-user=\"" + http::EscapeHtml(caller.user) + "\"" +
                       (caller.token.empty() ? "" : " data-secured") +
                       "><span class=brand><img src=/assets/icon.svg alt=\"\" width=22 height=22>Tusk</span>\n"
                       "<nav aria-label=Console><ul>";
  for (const auto& [address, text] : kSections) {
    header.append("<li><a href=\"").append(address).append(address == section ? "\" aria-current=page>" : "\">");
    header.append(text).append("</a></li>");
  }
  return header + "</ul></nav><small class=end>Times in UTC</small></header>";
}

std::string WholePage(std::string_view title, const std::string& head, const std::string& header, const std::string& main) {
  return "<!doctype html>\n<html lang=en>\n<head><meta charset=utf-8><meta name=viewport "
         "content=\"width=device-width\">\n<title>" +
         http::EscapeHtml(title) +
         " - Tusk</title>\n<link rel=icon href=/assets/icon.svg><link rel=stylesheet href=/assets/tusk.css>\n" +
         std::string(kConsoleHead) + head + "</head>\n<body>\n" + header + "\n<main>\n" + main + "</main>\n</body>\n</html>\n";
}

}  // namespace

std::span<const ScriptView> ScriptViews() { return kScriptViews; }

std::string ScriptPage(const ScriptView& view, const Caller& caller) {
  std::string head;
  for (std::string_view rest = view.styles; !rest.empty();) {
    const std::string_view style = rest.substr(0, rest.find(' '));
    head.append("<link rel=stylesheet href=/assets/").append(style).append(">\n");
    rest.remove_prefix(std::min(style.size() + 1, rest.size()));
  }
  head.append("<script type=module src=/assets/").append(view.script).append("></script>");
  return WholePage(view.title, head, ConsoleHeader(view.section, caller),
                   "<noscript><p>This page needs JavaScript.</p></noscript>\n<div id=view aria-busy=true></div>\n");
}

std::string MessagePage(std::string_view title, std::string_view section, std::string_view message, const Caller& caller) {
  std::string main = "<h1>" + http::EscapeHtml(title) + "</h1>\n<p class=message>";
  bool is_command = false;
  for (const char c : http::EscapeHtml(message)) {
    if (c != '`') {
      main += c;
      continue;
    }
    is_command = !is_command;
    main += is_command ? "<code>" : "</code>";
  }
  return WholePage(title, "", ConsoleHeader(section, caller), main + (is_command ? "</code>" : "") + "</p>\n");
}

// The daemons escape quotes and angle brackets in all text, so these patterns match only their own markup.
std::string AdoptPage(std::string page, const std::string& prefix, std::string_view section, const Caller& caller) {
  constexpr std::string_view kHeaderEnd = "</header>";
  const size_t head_end = page.find("</head>"), header = page.find("<header>", head_end),
               header_end = page.find(kHeaderEnd, header);
  if (!page.starts_with("<!doctype html>") || header_end == std::string::npos) return {};
  std::string rest = page.substr(header_end + kHeaderEnd.size());
  boost::replace_all(rest, "href=\"http://", "href=\"/daemons/");
  boost::replace_all(rest, "href=\"/logs/", "href=\"" + prefix + "/logs/");
  boost::replace_all(rest, "href=\"/status.json", "href=\"" + prefix + "/status.json");
  page.resize(header);
  return page.insert(head_end, kConsoleHead) + ConsoleHeader(section, caller) + rest;
}

http::Response HtmlResponse(std::string page, int status) {
  http::Response response{status, "text/html; charset=utf-8", {{"Cache-Control", "no-store"}}, std::move(page)};
  http::Protect(response);
  return response;
}

}  // namespace tusk::console
