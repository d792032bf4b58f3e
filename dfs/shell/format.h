// How the shell shows files: Hadoop's columns, formats and times, and JSON. Thread: pure functions.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "common/base/json_writer.h"
#include "dfs/protocol/types.h"

namespace tusk::dfs::shell {

// The columns of -ls whose width depends on the listing.
struct ListWidths {
  size_t replication = 3, owner = 0, group = 0, size = 10;
};
// At least what earlier lines had: columns of a long listing only grow.
ListWidths WidthsOf(std::span<const FileStatus> files, bool human, ListWidths widths = {});
std::string HdfsPolicyName(ErasureCode code);
// The policy as HDFS lists it: none for a directory that has no policy, and "Replicated" for a file that is not to be encoded.
std::string ListedPolicy(const FileStatus& file, const ErasurePolicy& policy);
struct ListStyle {
  bool human = false, access_time = false, hide_unprintable = false, erasure_coding = false;
};
// "-rw-r--r--   3 ann staff       1366 2024-01-31 12:05 /a/b"
std::string ListLine(const FileStatus& file, const ListWidths& widths, const ListStyle& style, const ErasurePolicy& policy = {});
std::string Printable(std::string_view path);  // with ? for control bytes

std::string LocalMinutes(int64_t ms);  // "2024-01-31 12:05", local time
std::string UtcSeconds(int64_t ms);    // "2024-01-31 12:05:09", UTC
// As Hadoop has it: "1023 B", "1 KB", "1.33 KB"; without a unit "1023", "1 K".
std::string BinaryText(uint64_t number, std::string_view unit, int decimals);
std::string SizeText(uint64_t bytes, bool human);                         // "1366" or "1.3 K"
std::string FormatStat(std::string_view format, const FileStatus& file);  // %a %A %b %F %g %n %o %r %u %x %X %y %Y %%
// Writes an object, which has the policy only if one is set.
void ToJson(const FileStatus& file, JsonWriter& json, const ErasurePolicy& policy = {});

}  // namespace tusk::dfs::shell
