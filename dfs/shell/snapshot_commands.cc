#include "dfs/shell/snapshot_commands.h"

#include <array>

#include "common/base/try.h"
#include "common/cli/command_tree.h"
#include "common/cli/exit_code.h"
#include "dfs/protocol/acl.h"
#include "dfs/shell/columns.h"
#include "dfs/shell/format.h"

namespace tusk::dfs::shell {
namespace {

// HDFS has a limit for each directory; here it is one of the whole file system.
constexpr uint64_t kMaxSnapshots = (1u << 20) - 2;

std::vector<std::string> SnapshotCells(const FileStatus& status, int64_t time_ms) {
  return {ModeText(status), "0", status.owner, status.group, "0", LocalMinutes(time_ms)};
}

Status ListSnapshottable(FileSystem& fs, std::ostream& out) {
  TUSK_ASSIGN(const std::vector<SnapshottableDirectory> directories, fs.SnapshottableDirectories());
  Columns lines({Align::kLeft, Align::kRight, Align::kLeft, Align::kLeft, Align::kRight, Align::kLeft, Align::kRight,
                 Align::kRight, Align::kLeft},
                " ");
  for (const SnapshottableDirectory& directory : directories) {
    std::vector<std::string> cells = SnapshotCells(directory.status, directory.status.modified_ms);
    cells.insert(cells.end(), {std::to_string(directory.snapshots), std::to_string(kMaxSnapshots), directory.status.path});
    lines.Add(std::move(cells));
  }
  out << (directories.empty() ? "\n" : lines.Take());
  return OkStatus();
}

Status ListSnapshots(FileSystem& fs, const std::string& path, std::ostream& out) {
  TUSK_ASSIGN(const std::vector<SnapshotStatus> snapshots, fs.Snapshots(path));
  Columns lines({Align::kLeft, Align::kRight, Align::kLeft, Align::kLeft, Align::kRight, Align::kLeft, Align::kRight,
                 Align::kLeft, Align::kLeft},
                " ");
  for (const SnapshotStatus& snapshot : snapshots) {
    std::vector<std::string> cells = SnapshotCells(snapshot.status, snapshot.created_ms);
    cells.insert(cells.end(), {std::to_string(snapshot.number), "ACTIVE", snapshot.status.path});
    lines.Add(std::move(cells));
  }
  out << (snapshots.empty() ? "\n" : lines.Take());
  return OkStatus();
}

// "." is now; a name may begin with ".snapshot/".
std::string SnapshotName(std::string_view word) {
  if (word == ".") return "";
  for (const std::string_view prefix : {"/.snapshot/", ".snapshot/"}) {
    if (word.starts_with(prefix)) return std::string(word.substr(prefix.size()));
  }
  return std::string(word);
}

std::string BelowSnapshotRoot(const std::string& path) { return path.empty() ? "." : "./" + path; }

Status CompareSnapshots(FileSystem& fs, const std::string& path, const std::string& from, const std::string& to,
                        std::ostream& out) {
  TUSK_ASSIGN(const std::vector<SnapshotChange> changes, fs.DiffSnapshots(path, from, to));
  const auto state = [](const std::string& name) { return name.empty() ? "current directory" : "snapshot " + name; };
  out << "Difference between " << state(from) << " and " << state(to) << " under directory " << path << ":\n";
  for (const SnapshotChange& change : changes) {
    out << "M+-R"[static_cast<size_t>(change.kind)] << '\t' << BelowSnapshotRoot(change.path);
    if (change.kind == SnapshotChange::Kind::kRenamed) out << " -> " << BelowSnapshotRoot(change.target);
    out << '\n';
  }
  out << '\n';
  return OkStatus();
}

struct SnapshotCommand {
  std::string_view name, words;
  size_t count;
};
constexpr std::array<SnapshotCommand, 3> kSnapshotCommands = {
    {{"lsSnapshottableDir", "", 0}, {"lsSnapshot", " DIRECTORY", 1}, {"snapshotDiff", " DIRECTORY FROM TO", 3}}};

cli::CommandTree TreeOfSnapshotCommand(const SnapshotCommand& command) {
  cli::CommandTree tree{.name = "tusk " + std::string(command.name)};
  if (command.count > 0) tree.words.push_back({.name = "PATH", .help = "The directory", .required = true});
  for (const char* name : {"FROM", "TO"}) {
    if (command.count == 3)
      tree.words.push_back({.name = name, .help = "A snapshot; . is the directory as it is now", .required = true});
  }
  return tree;
}

}  // namespace

int RunSnapshotCommand(std::string_view command, const std::vector<std::string>& args, const Shell::Connect& connect,
                       std::ostream& out, std::ostream& err) {
  for (const SnapshotCommand& known : kSnapshotCommands) {
    if (known.name != command) continue;
    if (cli::IsAskedForTree()) return cli::ShowTree(TreeOfSnapshotCommand(known)), cli::kExitOk;
    const bool asks = !args.empty() && (args[0] == "--help" || args[0] == "-help" || args[0] == "-h");
    if (asks || args.size() != known.count) {
      (asks ? out : err) << "usage: tusk " << known.name << known.words
                         << (known.count == 3 ? "\nFROM and TO are names of snapshots; . is the directory as it is now\n" : "\n");
      return asks ? cli::kExitOk : cli::kExitUsage;
    }
  }
  auto fs = connect();
  if (!fs.ok()) return cli::Fail(command, fs.status());
  Status done;
  if (args.empty()) {
    done = ListSnapshottable(**fs, out);
  } else {
    const auto path = AbsoluteWord(**fs, args[0]);
    done = !path.ok()         ? path.status()
           : args.size() == 1 ? ListSnapshots(**fs, *path, out)
                              : CompareSnapshots(**fs, *path, SnapshotName(args[1]), SnapshotName(args[2]), out);
  }
  if (done.ok()) return cli::kExitOk;
  err << command << ": " << done.message() << '\n';
  return cli::ExitCodeFor(done);
}

}  // namespace tusk::dfs::shell
