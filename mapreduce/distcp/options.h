// The command line of `tusk distcp`, which is that of Hadoop's DistCp. Each flag is obeyed or refused by name.
//
// Errors: kInvalidArgument. Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/cli/command_tree.h"

namespace tusk::mr::distcp {

// The attributes that -p names. Each value is the attribute's letter.
enum class Attribute : char {
  kReplication = 'r',
  kBlockSize = 'b',
  kUser = 'u',
  kGroup = 'g',
  kPermission = 'p',
  kChecksumType = 'c',
  kAcl = 'a',
  kXattrs = 'x',
  kTimes = 't',
};

// What the tasks need to know of the command line.
struct CopyOptions {
  std::string preserved;
  bool skip_crc = false;
  bool ignore_failures = false;
  bool compare_only = false;
  // The limit of each map. 0 means none.
  uint64_t bytes_per_second = 0;
  // 0 means that no file is split. Without a value, the chunk size is chosen for each file.
  std::optional<uint64_t> blocks_per_chunk;
  // These three come from the client's settings, and apply to new files unless -p says otherwise.
  uint64_t block_size = 0;
  uint16_t replication = 0;
  uint16_t umask = 022;

  bool Preserves(Attribute attribute) const { return preserved.find(static_cast<char>(attribute)) != std::string::npos; }
  bool operator==(const CopyOptions&) const = default;
};

struct SnapshotPair {
  // An empty `to` stands for the directory as it is now.
  std::string from, to;
};

struct Options {
  std::vector<std::string> sources;
  std::string target;
  std::string source_list, filters_file, token_file, ca_file, atomic_directory;
  bool update = false, overwrite = false, delete_missing = false, append = false, atomic = false, update_root = false;
  bool verbose = false, local = false, help = false;
  std::optional<SnapshotPair> diff;
  uint32_t maps = 20;
  uint32_t listing_threads = 16;
  CopyOptions copy;
  std::string job_name = "distcp", queue, priority;
  std::string config_file;
  std::vector<std::string> settings;
};

// Whether a Hadoop property is for ParseOptions, as -D NAME=VALUE. The program `tusk` turns the others into settings.
bool IsOwnProperty(std::string_view name);

Result<Options> ParseOptions(const std::vector<std::string>& arguments);

// Refuses the flags that make no sense if the source or the target is S3, and splits no file for such a target.
Status AdaptToObjectStore(bool is_target, Options* options);

// Describes the command for --help, completion and the manual page.
cli::CommandTree DescribeCommand();
std::string HelpText();

}  // namespace tusk::mr::distcp
