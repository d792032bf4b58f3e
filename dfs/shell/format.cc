#include "dfs/shell/format.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>

#include "common/base/time_text.h"
#include "dfs/protocol/acl.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::shell {
namespace {

std::string Left(std::string text, size_t width) {
  text.resize(std::max(text.size(), width), ' ');
  return text;
}

std::string Right(const std::string& text, size_t width) {
  return text.size() < width ? std::string(width - text.size(), ' ') + text : text;
}

std::string ReplicationText(const FileStatus& file) {
  return file.is_directory || !file.symlink.empty() ? "-" : std::to_string(file.replication);
}

std::string Octal(uint16_t mode) {
  std::array<char, 16> text{};
  std::snprintf(text.data(), text.size(), "%o", mode & 07777u);
  return text.data();
}

}  // namespace

ListWidths WidthsOf(std::span<const FileStatus> files, bool human, ListWidths widths) {
  for (const FileStatus& file : files) {
    widths.replication = std::max(widths.replication, ReplicationText(file).size());
    widths.owner = std::max(widths.owner, file.owner.size());
    widths.group = std::max(widths.group, file.group.size());
    widths.size = std::max(widths.size, SizeText(file.length, human).size());
  }
  return widths;
}

std::string HdfsPolicyName(ErasureCode code) { return code.encodes() ? Name(code) + "-1024k" : "replication"; }

std::string ListedPolicy(const FileStatus& file, const ErasurePolicy& policy) {
  if (policy.code.encodes()) return HdfsPolicyName(policy.code);
  if (!file.is_directory) return "Replicated";
  return policy.directory.empty() ? "" : HdfsPolicyName(policy.code);
}

std::string ListLine(const FileStatus& file, const ListWidths& widths, const ListStyle& style, const ErasurePolicy& policy) {
  const size_t policy_width = policy.directory.empty() ? 10 : 12;
  const std::string erasure_coding = style.erasure_coding ? Left(ListedPolicy(file, policy), policy_width) + " " : "";
  const std::string path = file.symlink.empty() ? file.path : file.path + " -> " + file.symlink;
  return ModeText(file) + (file.has_acl ? "+" : " ") + Right(ReplicationText(file), widths.replication) + " " +
         Left(file.owner, widths.owner) + " " + Left(file.group, widths.group) + " " + erasure_coding +
         Right(SizeText(file.length, style.human), widths.size) + " " +
         LocalMinutes(style.access_time ? file.accessed_ms : file.modified_ms) + " " +
         (style.hide_unprintable ? Printable(path) : path);
}

std::string Printable(std::string_view path) {
  std::string text(path);
  std::replace_if(
      text.begin(), text.end(), [](unsigned char c) { return c < ' ' || c == 0x7f; }, '?');
  return text;
}

std::string LocalMinutes(int64_t ms) { return TimeText(ms, "%Y-%m-%d %H:%M"); }
std::string UtcSeconds(int64_t ms) { return TimeText(ms, "%Y-%m-%d %H:%M:%S", true); }

std::string BinaryText(uint64_t number, std::string_view unit, int decimals) {
  static constexpr std::string_view kPrefixes = " KMGTPE";
  size_t prefix = 0;
  while (prefix + 1 < kPrefixes.size() && number >> (10 * (prefix + 1)) != 0) ++prefix;
  if (prefix == 0) return std::to_string(number) + (unit.empty() ? "" : " ") + std::string(unit);
  std::array<char, 16> text{};
  const auto write = [&](int places) {
    std::snprintf(text.data(), text.size(), "%.*f %c", places,
                  std::ldexp(static_cast<double>(number), -10 * static_cast<int>(prefix)), kPrefixes[prefix]);
  };
  write(number % (uint64_t{1} << (10 * prefix)) == 0 ? 0 : decimals);
  if (std::string_view(text.data()).starts_with("1024")) ++prefix, write(decimals);  // rounded up
  return text.data() + std::string(unit);
}

std::string SizeText(uint64_t bytes, bool human) { return human ? BinaryText(bytes, "", 1) : std::to_string(bytes); }

std::string FormatStat(std::string_view format, const FileStatus& file) {
  std::string out;
  for (size_t i = 0; i < format.size(); ++i) {
    if (format[i] != '%') {
      out += format[i];
      continue;
    }
    if (++i == format.size()) break;
    switch (format[i]) {
      case 'a': out += Octal(file.mode); break;
      case 'A': out += PermissionText(file.mode); break;
      case 'b': out += std::to_string(file.length); break;
      case 'F': out += file.is_directory ? "directory" : file.symlink.empty() ? "regular file" : "symlink"; break;
      case 'g': out += file.group; break;
      case 'n': out += PathName(file.path); break;
      case 'o': out += std::to_string(file.block_size); break;
      case 'r': out += std::to_string(file.replication); break;
      case 'u': out += file.owner; break;
      case 'x': out += UtcSeconds(file.accessed_ms); break;
      case 'X': out += std::to_string(file.accessed_ms); break;
      case 'y': out += UtcSeconds(file.modified_ms); break;
      case 'Y': out += std::to_string(file.modified_ms); break;
      default: out += format[i];  // itself, as of %%
    }
  }
  return out;
}

void ToJson(const FileStatus& file, JsonWriter& json, const ErasurePolicy& policy) {
  json.Object([&] {
    json.Add("path", file.path, "type", file.is_directory ? "directory" : file.symlink.empty() ? "file" : "symlink");
    json.AddUnlessEmpty("symlink", file.symlink);
    json.Add("length", file.length, "replication", file.replication, "block_size", file.block_size);
    json.Add("modified_ms", file.modified_ms, "accessed_ms", file.accessed_ms, "owner", file.owner, "group", file.group);
    json.Add("mode", Octal(file.mode), "children", file.children, "under_construction", file.under_construction);
    if (!policy.directory.empty()) json.Add("ec", Name(policy.code));
  });
}

}  // namespace tusk::dfs::shell
