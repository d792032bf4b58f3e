#include "mapreduce/jobtracker/web/job_search.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/http/query_parameters.h"
#include "common/http/url.h"
#include "common/text/ascii.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr std::string_view kSearchedStates[] = {"running", "succeeded", "failed", "killed"};
// A search runs on the JobTracker's loop.
constexpr size_t kMaxSearchBytes = 256;

}  // namespace

bool JobSearch::Matches(std::string_view id, std::string_view name, std::string_view owner, history::Outcome outcome) const {
  if ((!user.empty() && user != owner) || (!state.empty() && !text::EqualsIgnoreCase(state, OutcomeName(outcome)))) return false;
  const auto has_text = [this](std::string_view field) {
    const auto same_letter = [](char a, char b) { return text::ToLower(a) == text::ToLower(b); };
    return std::search(field.begin(), field.end(), text.begin(), text.end(), same_letter) != field.end();
  };
  return text.empty() || has_text(name) || has_text(id) || has_text(owner);
}

Result<JobSearch> ParseJobSearch(const http::Request& request) {
  const auto trimmed = [&request](const char* name) { return std::string(text::Trim(http::QueryText(request, name))); };
  TUSK_ASSIGN(const int64_t page, http::QueryInteger(request, "page", 1, 1'000'000, 1));
  JobSearch search{trimmed("q"), trimmed("user"), text::ToLower(trimmed("state")), static_cast<size_t>(page)};
  if (search.text.size() > kMaxSearchBytes)
    return InvalidArgument("the text to search for has more than " + std::to_string(kMaxSearchBytes) +
                           " bytes; use a part of it");
  if (!search.state.empty() && std::ranges::count(kSearchedStates, search.state) == 0)
    return InvalidArgument("the parameter state must be running, succeeded, failed or killed");
  return search;
}

std::string JobSearchQuery(const JobSearch& search, size_t page) {
  return "?q=" + http::PercentEncode(search.text, "") + "&user=" + http::PercentEncode(search.user, "") +
         "&state=" + search.state + "&page=" + std::to_string(page);
}

std::string JobSearchForm(const JobSearch& search) {
  std::string form = "<form class=\"tools console-only\" role=search><label>Name or id <input name=q value=\"" +
                     http::EscapeHtml(search.text) + "\"></label><label>User <input name=user size=10 value=\"" +
                     http::EscapeHtml(search.user) + "\"></label><label>State <select name=state><option value=\"\">any</option>";
  for (const std::string_view state : kSearchedStates)
    form.append(state == search.state ? "<option selected>" : "<option>").append(state).append("</option>");
  return form + "</select></label><button>Search</button></form>\n";
}

}  // namespace tusk::mr::jobtracker
