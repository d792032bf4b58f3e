#include "mapreduce/tasktracker/log_page.h"

#include <algorithm>
#include <charconv>

#include "mapreduce/client/page_refusal.h"

namespace tusk::mr::tasktracker {
namespace {

constexpr size_t kMaxLogAnswerBytes = 4 << 20;

}  // namespace

http::Response ServeTaskLog(std::span<const TaskLogs* const> disks, JobAccess& access, const http::Request& request) {
  const std::string rest = request.path.substr(std::min(request.path.size(), std::string_view("/logs/").size()));
  const size_t slash = rest.find('/');
  if (slash == std::string::npos) return http::Response::Error(404, "write /logs/ATTEMPT/stderr or /logs/ATTEMPT/stdout");
  std::optional<uint64_t> from;
  if (const auto asked = request.query.find("from"); asked != request.query.end()) {
    const std::string& digits = asked->second;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), from.emplace());
    if (error != std::errc() || end != digits.data() + digits.size()) {
      return http::Response::Error(400, "from must be a number of bytes, not " + digits);
    }
  }
  const std::string id = rest.substr(0, slash);
  std::optional<LogPiece> piece;
  std::string owner;
  // A job has a host on each disk that it uses. The first that has printed something is shown.
  for (const TaskLogs* logs : disks) {
    std::optional<LogPiece> found = logs->Read(id, rest.substr(slash + 1), kMaxLogAnswerBytes, from);
    if (!found) continue;
    piece = std::move(found);
    owner = logs->OwnerOf(id);
    if (!piece->text.empty()) break;
  }
  // Only logs that are not empty are kept after their job, so a missing one may also mean that nothing was printed.
  if (!piece) {
    return http::Response::Error(404, "there is no log " + rest + " here: nothing was printed, or it was deleted by age");
  }
  const Status allowed = access.Check(request.user, owner, "read the log of " + id);
  if (!allowed.ok()) return PageRefusal(allowed);
  const std::string notice =
      std::to_string(piece->dropped) + " bytes at the start of this log were dropped (tasktracker.log_bytes)";
  if (from && *from < piece->dropped) return http::Response::Error(410, notice);
  http::Response response;
  response.body = !from && piece->dropped > 0 ? "[" + notice + "]\n" + piece->text : std::move(piece->text);
  return response;
}

}  // namespace tusk::mr::tasktracker
