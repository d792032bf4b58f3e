// -setrep: how many replicas a file has.
#include <charconv>
#include <chrono>
#include <thread>

#include "common/base/try.h"
#include "dfs/shell/each_file.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

constexpr std::chrono::milliseconds kPoll{200};

// An encoded block gets replicas again only if they would survive more failures than its stripe.
bool StaysEncoded(const LocatedBlock& block, uint16_t replication) {
  return block.stripe.id != 0 && !block.stripe.is_dissolving && replication <= block.stripe.code.parity + 1;
}

Status AwaitReplicas(Shell& shell, const std::string& path, uint16_t replication) {
  shell.out << "Waiting for " << shell.Shown(path) << " ..." << std::flush;
  size_t encoded = 0;
  while (true) {
    TUSK_ASSIGN(const LocatedFile file, shell.fs().Locate(path));
    bool reached = true;
    encoded = 0;
    for (const LocatedBlock& block : file.blocks) {
      encoded += StaysEncoded(block, replication) ? 1 : 0;
      reached = reached && (StaysEncoded(block, replication) || block.locations.size() == replication);
    }
    if (reached) break;
    std::this_thread::sleep_for(kPoll);
  }
  shell.out << " done" << (encoded == 0 ? "" : " (" + std::to_string(encoded) + " block(s) stay erasure coded)") << '\n';
  return OkStatus();
}

void RunSetrep(Shell& shell, const Arguments& arguments) {
  const std::string& number = arguments.words[0];
  uint16_t replication = 0;
  const auto [end, error] = std::from_chars(number.data(), number.data() + number.size(), replication);
  if (error != std::errc() || end != number.data() + number.size() || replication < 1 || replication > kMaxReplication) {
    return shell.Fail(
        "", InvalidArgument("`" + number + "' is not a number of replicas; write 1 to " + std::to_string(kMaxReplication)));
  }
  const std::vector<FileStatus> tops = shell.Expand({arguments.words.begin() + 1, arguments.words.end()});
  const auto each = [&](const std::function<Status(const std::string&)>& act) {
    const Visit visit = [&](const FileStatus& file) {
      const Status status = file.is_directory || !file.symlink.empty() ? OkStatus() : act(file.path);
      if (!status.ok()) shell.Fail(file.path, status);
      return shell.Going();
    };
    for (const FileStatus& top : tops) {
      const Status status = top.is_directory ? WalkPastFailures(shell, top.path, visit) : visit(top);
      if (!status.ok()) shell.Fail(top.path, status);
    }
  };
  each([&](const std::string& path) -> Status {
    TUSK_TRY(shell.fs().SetReplication(path, replication));
    shell.out << "Replication " << replication << " set: " << shell.Shown(path) << '\n';
    return OkStatus();
  });
  if (!arguments.Has("w") || shell.failed()) return;
  each([&](const std::string& path) { return AwaitReplicas(shell, path, replication); });
}

}  // namespace

Verb SetrepVerb() {
  return {.name = "setrep",
          .words = "N PATH ...",
          .summary = "Sets the replication of files, of a directory: of every file below.",
          .examples = "  tusk dfs -setrep -w 2 /data/file",
          .options = {{"w", "wait until the replicas are there", ""}, {"R", "accepted: directories are always walked", ""}},
          .min_words = 2,
          .paths = AllButFirstWord,
          .run = RunSetrep};
}

}  // namespace tusk::dfs::shell
