#include "mapreduce/datastream/connectors/folder_source.h"

#include <algorithm>
#include <stdexcept>

#include "common/base/try.h"
#include "common/text/encoding.h"
#include "dfs/client/uri.h"
#include "mapreduce/datastream/connectors/file_lines.h"
#include "mapreduce/datastream/connectors/file_tree.h"

namespace tusk::stream {

Status FolderSource::AddListing(std::map<std::string, dfs::FileStatus>* found) {
  auto files = tree_->List();
  if (files.status().code() == Code::kNotFound && !options_.once) return OkStatus();  // it may come
  TUSK_TRY(files.status());
  for (dfs::FileStatus& file : *files) (*found)[std::to_string(file.inode.value())] = std::move(file);
  return OkStatus();
}

Result<std::vector<SplitName>> FolderSource::Splits() {
  const bool is_first = !tree_;
  if (is_first) {
    TUSK_ASSIGN(std::string path, dfs::PathInCluster(dfs::ClusterNamesOf(*files_), folder_));
    tree_ = std::make_shared<FileTree>(files_.get(), std::move(path));
  }
  std::map<std::string, dfs::FileStatus> found;
  TUSK_TRY(AddListing(&found));
  // A listing can miss a file that is being moved between directories. It would be forgotten, and then be read a second time.
  if (is_first || std::ranges::any_of(known_, [&found](const auto& file) { return !found.contains(file.first); })) {
    tree_->ForgetDirectories();
    TUSK_TRY(AddListing(&found));
  }
  known_ = std::move(found);
  std::vector<SplitName> splits;
  for (const auto& [split, file] : known_) {
    if (options_.follow || !file.under_construction) {
      splits.push_back({split, KeyGroupOf(split)});
    } else if (options_.once) {
      return InvalidArgument("the input " + file.path +
                             " is still being written, and the stream would end without its records; start the stream again when "
                             "the file is closed");
    }
  }
  return splits;
}

Result<std::unique_ptr<SplitReader<std::string_view>>> FolderSource::Open(const std::string& split, const std::string& position) {
  const auto look_up = [this, split]() -> const dfs::FileStatus* {
    const auto file = known_.find(split);
    return file == known_.end() ? nullptr : &file->second;
  };
  return ReadFileLines(files_, look_up, position, options_);
}

std::shared_ptr<FolderSource> LinesOf(const Environment& environment, std::string folder, FolderOptions options) {
  // The exception refuses the program before it is submitted.
  if (const auto decoder = text::TextDecoder::Make(options.encoding); !decoder.ok())
    throw std::invalid_argument(decoder.status().message());
  return std::make_shared<FolderSource>(environment.files(), std::move(folder), std::move(options));
}

}  // namespace tusk::stream
