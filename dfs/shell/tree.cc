#include "dfs/shell/tree.h"

#include "common/base/try.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::shell {
namespace {

// The two listings: with and without the places of blocks.
struct PlainListing {
  using Entry = FileStatus;
  using Page = ListPage;
  static Result<Page> Next(FileSystem& fs, const std::string& path, const std::string& after) {
    return fs.ListFrom(path, after, 0);
  }
  static const FileStatus& StatusOf(const Entry& entry) { return entry; }
};
struct LocatedListing {
  using Entry = LocatedFile;
  using Page = LocatedPage;
  static Result<Page> Next(FileSystem& fs, const std::string& path, const std::string& after) {
    return fs.ListLocatedFrom(path, after);
  }
  static const FileStatus& StatusOf(const Entry& entry) { return entry.status; }
};

// Goes over a directory, with the page that it is at.
template <class Listing>
class Children {
 public:
  Children(FileSystem& fs, std::string path) : fs_(fs), path_(std::move(path)) {}

  // Valid until the next call; nullptr: that was the last.
  Result<const typename Listing::Entry*> Next() {
    if (at_ == page_.entries.size()) {
      if (!page_.more) return nullptr;
      const std::string after = page_.entries.empty() ? "" : std::string(PathName(Listing::StatusOf(page_.entries.back()).path));
      TUSK_ASSIGN(page_, Listing::Next(fs_, path_, after));
      at_ = 0;
      if (page_.entries.empty()) return nullptr;
    }
    return &page_.entries[at_++];
  }

 private:
  FileSystem& fs_;
  std::string path_;
  typename Listing::Page page_{{}, true};
  size_t at_ = 0;
};

template <class Listing, class VisitEntry>
Status WalkListing(FileSystem& fs, const std::string& directory, const VisitEntry& visit, const Visit& leave,
                   const ListingFailed& failed) {
  struct Open {
    FileStatus directory;
    Children<Listing> children;
  };
  std::vector<Open> open;
  open.push_back({{}, Children<Listing>(fs, directory)});
  while (true) {
    auto child = open.back().children.Next();
    const bool gone = !child.ok() && child.status().code() == Code::kNotFound && open.size() > 1;
    if (!child.ok() && !gone) {
      if (!failed) return std::move(child).status();
      TUSK_TRY(failed(open.size() > 1 ? open.back().directory.path : directory, child.status()));
    }
    if (child.ok() && *child != nullptr) {
      TUSK_TRY(visit(**child));
      const FileStatus& status = Listing::StatusOf(**child);
      if (status.is_directory) open.push_back({status, Children<Listing>(fs, status.path)});
      continue;
    }
    const FileStatus left = std::move(open.back().directory);
    open.pop_back();
    if (open.empty()) return OkStatus();
    if (leave && child.ok()) TUSK_TRY(leave(left));
  }
}

}  // namespace

Status ForEachChild(FileSystem& fs, const std::string& directory, const Visit& visit) {
  Children<PlainListing> children(fs, directory);
  while (true) {
    TUSK_ASSIGN(const FileStatus* child, children.Next());
    if (child == nullptr) return OkStatus();
    TUSK_TRY(visit(*child));
  }
}

Status WalkTree(FileSystem& fs, const std::string& directory, const Visit& visit, const Visit& leave,
                const ListingFailed& failed) {
  return WalkListing<PlainListing>(fs, directory, visit, leave, failed);
}

Status WalkLocated(FileSystem& fs, const std::string& directory, const std::function<Status(const LocatedFile&)>& visit) {
  return WalkListing<LocatedListing>(fs, directory, visit, nullptr, nullptr);
}

}  // namespace tusk::dfs::shell
