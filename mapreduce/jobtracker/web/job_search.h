// Which jobs the JobTracker's front page lists.
//
// Thread: values and pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/http/http_server.h"
#include "mapreduce/history/record.h"

namespace tusk::mr::jobtracker {

// An empty field matches every job.
struct JobSearch {
  // This is a part of the name, the id or the user, in either case.
  std::string text = {};
  std::string user = {}, state = {};
  size_t page = 1;

  bool has_filter() const { return !text.empty() || !user.empty() || !state.empty(); }
  bool Matches(std::string_view id, std::string_view name, std::string_view owner, history::Outcome outcome) const;
};

// Reads the parameters q, user, state and page. Errors: kInvalidArgument.
Result<JobSearch> ParseJobSearch(const http::Request& request);
// Returns the query, with its question mark, that asks for this page of the search.
std::string JobSearchQuery(const JobSearch& search, size_t page);
std::string JobSearchForm(const JobSearch& search);

}  // namespace tusk::mr::jobtracker
