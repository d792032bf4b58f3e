// Where a log's rotated files go when their names do not follow from the log's own: log4j's patterns, or logrotate's olddir and
// extension. A scheme is learned from one file whose content proves that it is a generation of the log (archive_search.h). It
// then also finds the later generations, of which nothing was read.
//
// Thread: one.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/byte_codec.h"
#include "ingest/collect/file_list.h"

namespace tusk::collect {

struct ArchiveScheme {
  // The path that the program writes to.
  std::string log{};
  // The absolute path of the archives, as ShapeOfArchive returns it.
  std::string shape{};
  // Files that were last modified before this time have been read, or are older than the flow.
  int64_t since_ns = 0;
};

// Returns the path without a compressor's extension, and with a placeholder for each number that may be a counter or part of a
// date, and for each name of a month or weekday. Those that `log` has too, and numbers that end a word as in web2, tell logs apart
// and are kept. Both paths are canonical.
std::string ShapeOfArchive(const std::string& log, const std::string& archive);
bool HasShape(std::string_view path, std::string_view shape);

class Archives {
 public:
  explicit Archives(const Clock& clock) : clock_(clock) {}

  void Save(ByteWriter& out) const;
  void Load(ByteReader& in);

  void Learn(ArchiveScheme scheme);
  // Adds the files of all schemes to a result of ListFiles.
  void AddTo(std::vector<ListedFile>* listed) const;
  // Stops listing the oldest archives of a log that has many, and forgets the schemes of a log that has been gone for long.
  void Retire(const std::vector<ListedFile>& listed, const std::function<bool(const ListedFile&)>& is_read);

  std::vector<std::string> logs() const;
  // An empty `path` forgets the log's schemes.
  void RenameLog(const std::string& log, const std::string& path);

 private:
  struct Known {
    ArchiveScheme scheme{};
    TimePoint last_needed{};
  };

  const Clock& clock_;
  std::vector<Known> known_;
};

}  // namespace tusk::collect
