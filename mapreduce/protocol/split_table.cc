#include "mapreduce/protocol/split_table.h"

namespace tusk::mr {

Status CheckSplitCount(uint64_t splits) {
  if (splits <= kMaxSplits) return OkStatus();
  return InvalidArgument("the job has at least " + std::to_string(splits) + " input splits; at most " +
                         std::to_string(kMaxSplits) + " are possible: use larger splits (mapreduce.split_bytes)");
}

std::string_view SplitTableWithoutHosts(std::string_view table) {
  ByteReader in(table);
  in.Number();
  in.Text();
  return table.substr(0, table.size() - in.left());
}

namespace split_table {

Status Malformed() { return InvalidArgument("the job's table of input splits is malformed"); }

Status NamesTooLong() {
  return InvalidArgument(
      "the paths and hosts of the job's input splits have more than 1 GiB in all; use larger splits (mapreduce.split_bytes)");
}

void WritePath(std::string_view before, std::string_view path, ByteWriter& out) {
  const auto prefix = static_cast<size_t>(std::ranges::mismatch(path, before).in1 - path.begin());
  before.remove_prefix(prefix);
  path.remove_prefix(prefix);
  const auto suffix =
      static_cast<size_t>(std::mismatch(path.rbegin(), path.rend(), before.rbegin(), before.rend()).first - path.rbegin());
  out.Number(prefix);
  out.Number(suffix);
  out.Text(path.substr(0, path.size() - suffix));
}

bool ReadPath(std::string_view before, ByteReader& in, std::string* path) {
  const uint64_t prefix = in.Number();
  const uint64_t suffix = in.Number();
  const std::string_view middle = in.Text();
  if (!in.ok() || prefix > before.size() || suffix > before.size() - prefix) return false;
  path->reserve(prefix + middle.size() + suffix);
  path->assign(before.substr(0, prefix)).append(middle).append(before.substr(before.size() - suffix));
  return true;
}

}  // namespace split_table
}  // namespace tusk::mr
