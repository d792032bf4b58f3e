// The scheduler's pages and their JSON: all flows, one flow with its graph and grid of runs, and one run.
//
// Thread: the Scheduler's.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "common/base/result.h"
#include "common/http/http_server.h"
#include "common/http/page_files.h"
#include "workflow/core/scheduler.h"

namespace tusk::flow {

// For http::AddPageFiles.
std::span<const http::PageFile> FlowPageFiles();

// Answers GET for /flows, /flows/NAME and /flows/NAME/TIME, as JSON if the query has format=json. In a secured cluster, `viewer` is
// the user whose flows alone are shown. It is empty for a user who may see all. With the parameter utc, a page has its times in
// UTC instead of each flow's zone.
http::Response ServeFlows(const Scheduler& scheduler, const http::Request& request, const std::string& viewer, int64_t now_ms);

// These return the same JSON. The second has the runs' steps only if it is given a time.
std::string FlowsJson(const Scheduler& scheduler, const std::string& viewer, int64_t now_ms);
Result<std::string> FlowJson(const Scheduler& scheduler, std::string_view flow, std::optional<int64_t> time_s, int64_t now_ms);

}  // namespace tusk::flow
