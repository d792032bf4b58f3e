// -count: directories, files and bytes.
#include <algorithm>
#include <array>
#include <cstdio>
#include <sstream>

#include "common/base/json_writer.h"
#include "common/text/ascii.h"
#include "dfs/shell/erasure/policy_lookup.h"
#include "dfs/shell/format.h"
#include "dfs/shell/verb.h"

namespace tusk::dfs::shell {
namespace {

std::string Column(const std::string& text, int width) {
  std::array<char, 64> column{};
  std::snprintf(column.data(), column.size(), "%*s ", width, text.c_str());
  return column.data();
}

// "QUOTA REM_QUOTA" or the same of space, as wide as Hadoop's.
std::string QuotaColumns(int64_t limit, int64_t used, int limit_width, int left_width, bool human) {
  if (limit == kNoQuota) return Column("none", limit_width) + Column("inf", left_width);
  const int64_t left = limit - used;
  const auto text = [&](int64_t number) {
    if (!human) return std::to_string(number);
    return (number < 0 ? "-" : "") + SizeText(static_cast<uint64_t>(number < 0 ? -number : number), true);
  };
  return Column(text(limit), limit_width) + Column(text(left), left_width);
}

// Of -t: "ssd,disk", all. kInvalidArgument.
Result<std::vector<StorageType>> TypesOf(const std::string& text) {
  std::string lower = text::ToLower(text);
  if (lower.empty() || lower == "all") return std::vector{StorageType::kSsd, StorageType::kDisk, StorageType::kArchive};
  std::vector<StorageType> types;
  std::istringstream names(text);
  for (std::string name; std::getline(names, name, ',');) {
    const auto type = ParseStorageType(name);
    if (!type) return InvalidArgument("-t " + text + " names no storage types; write all, or some of ram_disk,ssd,disk,archive");
    types.push_back(*type);
  }
  return types;
}

void RunCount(Shell& shell, const Arguments& arguments) {
  const bool human = arguments.Has("h");
  const bool usage_only = arguments.Has("u"), quotas = usage_only || arguments.Has("q");
  const bool by_type = quotas && arguments.Has("t");
  const bool erasure = arguments.Has("e") && !usage_only;
  const auto types = TypesOf(arguments.Value("t"));
  if (!types.ok()) return shell.Fail("", types.status());
  JsonLines json(arguments.Has("json") ? &shell.out : nullptr, JsonKeys::kAlsoCamelCase);
  if (arguments.Has("v") && !json) {
    for (const StorageType type : by_type ? *types : std::vector<StorageType>()) {
      const std::string name = std::string(Name(type)) + "_QUOTA";
      shell.out << Column(name, 14) << Column("REM_" + name, 18);
    }
    if (quotas && !by_type) shell.out << "       QUOTA       REM_QUOTA     SPACE_QUOTA REM_SPACE_QUOTA ";
    if (!usage_only && !by_type) shell.out << "   DIR_COUNT   FILE_COUNT       CONTENT_SIZE ";
    if (erasure) shell.out << "ERASURECODING_POLICY ";
    shell.out << "PATHNAME\n";
  }
  PolicyLookup policies(shell.fs());
  for (const FileStatus& file : shell.Expand(arguments.words)) {
    const auto summary = shell.fs().Summary(file.path);
    const Result<ErasurePolicy> policy = erasure && summary.ok() ? policies.Of(file) : ErasurePolicy();
    if (!summary.ok() || !policy.ok()) {
      shell.Fail(file.path, summary.ok() ? policy.status() : summary.status());
      continue;
    }
    if (json) {
      json.Next().Object([&](JsonWriter& object) {
        object.Add("path", file.path, "directories", summary->directories, "files", summary->files, "length", summary->length,
                   "space_consumed", summary->space_consumed, "quota", summary->quota, "quota_used", summary->quota_used,
                   "space_quota", summary->space_quota, "space_quota_used", summary->space_quota_used);
        if (!policy->directory.empty()) object.Add("ec", Name(policy->code));
      });
      continue;
    }
    if (by_type) {  // no directory has such a quota
      for (size_t i = 0; i < types->size(); ++i) shell.out << QuotaColumns(kNoQuota, 0, 14, 18, false);
    } else if (quotas) {
      shell.out << QuotaColumns(summary->quota, summary->quota_used, 12, 15, human)
                << QuotaColumns(summary->space_quota, summary->space_quota_used, 15, 15, human);
    }
    if (!usage_only && !by_type) {
      shell.out << Column(SizeText(summary->directories, human), 12) << Column(SizeText(summary->files, human), 12)
                << Column(SizeText(summary->length, human), 18);
    }
    if (erasure)
      shell.out << Column((file.is_directory || policy->code.encodes() ? "EC:" : "") + ListedPolicy(file, *policy), 20);
    shell.out << shell.Shown(file.path) << '\n';
  }
}

}  // namespace

Verb CountVerb() {
  return {.name = "count",
          .words = "PATH ...",
          .summary = "Counts directories, files and bytes below each PATH, and shows its quotas.",
          .examples = "  tusk dfs -count -h -v /",
          .options = {{"q", "quotas before the counts: limit and what is left, of names and of space", ""},
                      {"u", "quotas only", ""},
                      {"h", "numbers as 1.5 K, 128 M", ""},
                      {"v", "with a header line", ""},
                      {"e", "with the erasure coding policy; `tusk ec status` says what is encoded", ""},
                      {"t", "with -q or -u, the quotas of storage types instead: there are none", "TYPES", "", "all"},
                      {"x", "accepted: what only snapshots hold is never counted", ""},
                      {"json", "an array of objects", ""}},
          .min_words = 1,
          .run = RunCount};
}

}  // namespace tusk::dfs::shell
