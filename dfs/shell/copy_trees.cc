#include "dfs/shell/copy_trees.h"

#include <algorithm>
#include <boost/range/adaptor/reversed.hpp>

#include "common/base/try.h"
#include "common/storage/disk.h"
#include "dfs/protocol/path.h"
#include "dfs/shell/local_file.h"
#include "dfs/shell/make_symlink.h"

namespace tusk::dfs::shell {
namespace {

class TreeCopier {
 public:
  TreeCopier(Shell& shell, const CopyOptions& options, TreeSource& source, TreeTarget& target)
      : shell_(shell), options_(options), source_(source), target_(target) {}

  void Run(const std::vector<Transfer>& trees) {
    {
      const auto copy = [this](const Transfer& file, const auto& progress) { return CopyFile(file, progress); };
      Transfers transfers(shell_, options_.transfers, copy, [&] {
        uint64_t bytes = 0;
        for (const Transfer& tree : trees) bytes += source_.BytesBelow(tree.source.path);
        return bytes;
      });
      for (const Transfer& tree : trees) {
        if (!Copy(transfers, tree).ok()) break;
      }
    }
    // After what is in them, which changes their times and may need rights that the source does not give.
    for (const Transfer& directory : boost::adaptors::reverse(directories_)) {
      if (!shell_.Going().ok()) return;
      if (options_.preserve) static_cast<void>(Told(directory.to, target_.CopyAttributes(directory.source, directory.to)));
      if (directory.remove) RemoveDirectory(directory.source.path);
    }
  }

 private:
  // Tells what became of an entry. kCancelled: that was the end of all.
  Status Told(const std::string& path, const Status& status, std::string_view hint = "") {
    if (status.ok() || status.code() == Code::kCancelled) return status;
    shell_.Fail(path, status, hint);
    return shell_.Going();
  }

  Status Copy(Transfers& transfers, const Transfer& entry) {
    const FileStatus& source = entry.source;
    if (!source.is_directory) return source.symlink.empty() ? transfers.Add(entry) : CopySymlink(entry);
    if (std::count(options_.made.begin(), options_.made.end(), source.inode) > 0) {
      return Told(source.path,
                  InvalidArgument("cannot copy " + source.path + " into itself; choose a destination outside of it"));
    }
    if (Status made = target_.MakeDirectory(entry.to); !made.ok()) return Told(entry.to, made);
    if (options_.preserve || entry.remove) directories_.push_back(entry);
    const bool remove = entry.remove && source.symlink.empty();  // what lies behind a symlink stays
    return Told(source.path, source_.ForEachChild(source, [&](const FileStatus& child) {
      return Copy(transfers, {child, storage::JoinPath(entry.to, PathName(child.path)), remove});
    }));
  }

  Status CopySymlink(const Transfer& link) {
    const Status made = target_.MakeSymlink(link.source.symlink, link.to);
    if (!made.ok()) return Told(link.to, made, made.code() == Code::kAlreadyExists ? "use -f to replace it" : "");
    return link.remove ? Told(link.source.path, source_.Remove(link.source.path)) : shell_.Going();
  }

  Status CopyFile(const Transfer& file, const std::function<void(uint64_t)>& progress) {
    const std::string& path = file.source.path;
    TUSK_TRY(target_.Write(file.to, [&](const Sink& sink) {
      return source_.Read(path, [&](std::span<const std::byte> bytes) -> Status {
        progress(bytes.size());
        return sink(bytes);
      });
    }));
    if (path == kStandardStream) return OkStatus();  // has no attributes and cannot go
    if (options_.preserve) TUSK_TRY(target_.CopyAttributes(file.source, file.to));
    if (!file.remove) return OkStatus();
    TUSK_ASSIGN(const FileStatus now, source_.Stat(path));
    const bool same = now.inode == file.source.inode && now.length == file.source.length &&
                      now.modified_ms == file.source.modified_ms && !now.under_construction;
    if (!same)
      return FailedPrecondition("`" + path + "': changed while it was copied and was not deleted; copy it again with -f");
    return source_.Remove(path);
  }

  void RemoveDirectory(const std::string& path) {
    const Status removed = source_.Remove(path);
    const bool holds_more = removed.code() == Code::kNotEmpty;
    if (holds_more && shell_.failed()) return;  // what was not copied has been told, or the directory below that holds it
    static_cast<void>(Told(path, removed, holds_more ? "what came while it was copied is still there" : ""));
  }

  Shell& shell_;
  const CopyOptions& options_;
  TreeSource& source_;
  TreeTarget& target_;
  std::vector<Transfer> directories_;  // copied ones with something left to do, each before those below it
};

}  // namespace

Status DfsSource::ForEachChild(const FileStatus& directory, const Visit& visit) {
  const Status walked = shell::ForEachChild(fs_, directory.path, visit);
  return walked.code() == Code::kNotFound ? OkStatus() : walked;  // it has gone meanwhile
}

uint64_t DfsSource::BytesBelow(const std::string& path) {
  const auto summary = fs_.Summary(path);
  return summary.ok() ? summary->length : 0;
}

Status DfsTarget::MakeSymlink(const std::string& target, const std::string& path) {
  return shell::MakeSymlink(fs_, target, path, options_.overwrite);
}

void CopyTrees(Shell& shell, const CopyOptions& options, const std::vector<Transfer>& trees, TreeSource& source,
               TreeTarget& target) {
  TreeCopier(shell, options, source, target).Run(trees);
}

}  // namespace tusk::dfs::shell
