// Reads the lines of one file of the DFS, which may be compressed and may still grow.
//
// The position is the offset of the next line. If the file is decompressed or converted, it is "OFFSET decoded", an offset in the
// text, and a restart decodes the file again up to there.
//
// Errors and thread: as folder_source.h.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "mapreduce/datastream/connectors/folder_source.h"

namespace tusk::stream {

// Returns what the latest listing said of the file, or null if it is gone.
using LookUpFile = std::function<const dfs::FileStatus*()>;

std::unique_ptr<SplitReader<std::string_view>> ReadFileLines(std::shared_ptr<dfs::FileSystem> files, LookUpFile look_up,
                                                             const std::string& position, const FolderOptions& options);

}  // namespace tusk::stream
