// The navigation and the user's name that every view of the console has, and the pages that a script draws.
//
// Thread: pure functions.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "cluster/console/web/caller.h"
#include "common/http/http_server.h"

namespace tusk::console {

// A page whose module draws into <div id=view>. It covers its path and all below it.
struct ScriptView {
  std::string_view path;
  std::string_view title;
  // The address of its entry in the navigation.
  std::string_view section;
  // Names below /assets. The style sheets are separated by spaces.
  std::string_view script;
  std::string_view styles;
};
std::span<const ScriptView> ScriptViews();

std::string ScriptPage(const ScriptView& view, const Caller& caller);
// A page with one message, in which commands stand between backquotes.
std::string MessagePage(std::string_view title, std::string_view section, std::string_view message, const Caller& caller);
// Returns a daemon's own page with the console's header instead of its own, and with links that stay in the console. `prefix` is
// the console's path for that daemon. The result is empty if `page` is not a page of the page kit.
std::string AdoptPage(std::string page, const std::string& prefix, std::string_view section, const Caller& caller);

http::Response HtmlResponse(std::string page, int status = 200);

}  // namespace tusk::console
