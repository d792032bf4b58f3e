// listCorruptFileBlocks: the files that have a block without a good replica. The NameNode keeps no list of them, so this walks the
// tree with the caller's rights, as fsck does, but only while some block is missing.
#include <boost/asio/post.hpp>
#include <charconv>

#include "dfs/hadoop_rpc/namenode/handlers.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::hadoop {
namespace {

constexpr int kCorruptFilesPerPage = 1000;

struct CorruptFileSearch {
  uint64_t skip = 0;  // So many were in earlier pages.
  uint64_t found = 0;
  std::vector<std::string> directories;
};

// Looks at one page of a listing, and returns the name after which the next one begins, or nothing after the last.
std::string ExaminePage(wire::ListReply::Reader page, const std::string& directory, CorruptFileSearch& search,
                        proto::CorruptFileBlocks& out) {
  std::string name;
  for (const auto entry : page.getEntries()) {
    name = StringOf(entry.getStatus().getName());
    const std::string path = name.starts_with('/') ? name : JoinDfsPath(directory, name);
    if (entry.getStatus().getKind() == wire::FileStatus::Kind::DIRECTORY) search.directories.push_back(path);
    bool is_corrupt = false;
    for (const auto block : entry.getBlocks()) is_corrupt = is_corrupt || block.getCorrupt() || block.getLocations().size() == 0;
    if (is_corrupt && search.found++ >= search.skip) out.add_files(path);
  }
  return page.getMore() ? name : std::string();
}

// As in HDFS, the cookie is the number of files that were returned before.
Task<Status> ListCorruptFileBlocks(Call& call, const proto::TextPair& request, proto::ListCorruptFileBlocksResponse& response) {
  CorruptFileSearch search;
  const std::string& cookie = request.second();
  if (!cookie.empty() && std::from_chars(cookie.data(), cookie.data() + cookie.size(), search.skip).ec != std::errc()) {
    co_return InvalidArgument("the cookie of listCorruptFileBlocks is not this NameNode's");
  }
  proto::CorruptFileBlocks& out = *response.mutable_corrupt();
  call.Begin(kClusterReport);
  TUSK_CO_TRY(co_await call.Run());
  if (call.Reply(kClusterReport).getMissing() > 0) search.directories.push_back(request.first());
  const auto executor = co_await asio::this_coro::executor;
  while (!search.directories.empty() && out.files_size() < kCorruptFilesPerPage) {
    const std::string directory = std::move(search.directories.back());
    search.directories.pop_back();
    std::string after;
    do {
      co_await asio::post(executor, asio::use_awaitable);  // Other requests have their turn.
      auto list = call.Begin(kList);
      list.setPath(call.Path(directory));
      list.setStartAfter(TextOf(after));
      list.setWithLocations(true);
      list.setWithOpenBlocks(true);
      const Status listed = co_await call.Run(Backend::Audit::kNo);
      if (listed.code() == Code::kNotFound) break;
      TUSK_CO_TRY(listed);
      after = ExaminePage(call.Reply(kList), directory, search, out);
    } while (!after.empty() && out.files_size() < kCorruptFilesPerPage);
  }
  out.set_cookie(std::to_string(search.skip + static_cast<uint64_t>(out.files_size())));
  co_return OkStatus();
}

}  // namespace

Handlers CorruptFileHandlers() { return {{"listCorruptFileBlocks", Handle<ListCorruptFileBlocks>()}}; }

}  // namespace tusk::dfs::hadoop
