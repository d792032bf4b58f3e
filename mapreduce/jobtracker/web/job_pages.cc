#include "mapreduce/jobtracker/web/job_pages.h"

#include "common/http/page_files.h"
#include "mapreduce/history/record_json.h"
#include "mapreduce/jobtracker/web/job_page.h"

namespace tusk::http {
std::span<const PageFile> JobTrackerPageFiles();  // made by tusk_pages
}

namespace tusk::mr::jobtracker {
namespace {

constexpr std::string_view kJobs = "/jobs/", kJson = ".json";

http::Response Html(std::string page) {
  http::Response response;
  response.content_type = "text/html; charset=utf-8";
  response.headers["Cache-Control"] = "no-store";
  response.body = std::move(page);
  http::Protect(response);
  return response;
}

int HttpStatusOf(Code code) {
  if (code == Code::kNotFound || code == Code::kInvalidArgument) return 404;
  if (code == Code::kPermissionDenied) return 403;
  return IsRetryable(code) ? 503 : 500;
}

}  // namespace

void AddJobPages(http::HttpServer& server, JobPagesSource source) {
  http::AddPageFiles(server, http::JobTrackerPageFiles());
  const auto redirect = [ask = source.redirect](const http::Request& request) { return ask ? ask(request) : std::nullopt; };
  server.Route("GET", "/", [redirect, listing = source.listing](const http::Request& request) {
    if (request.path != "/")
      return http::Response::Error(404, "there is no page " + request.path + "; / lists what this server has");
    if (auto elsewhere = redirect(request)) return *std::move(elsewhere);
    const Result<JobSearch> search = ParseJobSearch(request);
    if (!search.ok()) return http::Response::Error(400, search.status().message());
    return Html(JobListPage(listing(*search, request.user)));
  });
  server.Route("GET", "/jobs",
               [redirect, record = source.record, now_ms = source.now_ms, stream = source.stream](const http::Request& request) {
                 if (auto elsewhere = redirect(request)) return *std::move(elsewhere);
                 if (request.path.size() <= kJobs.size()) return http::Response::Error(404, "write /jobs/ID; / lists the jobs");
                 std::string id = request.path.substr(kJobs.size());
                 const bool json = id.ends_with(kJson);
                 if (json) id.resize(id.size() - kJson.size());
                 const auto job = record(id, request.user);
                 if (!job.ok()) return http::Response::Error(HttpStatusOf(job.status().code()), job.status().message());
                 if (json && history::HasTooManyTasksToShow(job->job))
                   return http::Response::Error(422, history::TooManyTasksText(job->job));
                 return json ? http::Response::Json(history::RecordJson(*job)) : Html(JobPage(*job, now_ms(), stream(*job)));
               });
}

}  // namespace tusk::mr::jobtracker
