#include "mapreduce/distcp/work.h"

#include "common/base/field_codec.h"

namespace tusk::mr::distcp {
namespace {

// Each record lists its fields once, for both directions.
constexpr auto kListFields = [](auto& list, auto visit) {
  auto& options = list.options;
  visit(list.source_cluster, list.target_cluster, options.preserved, options.skip_crc, options.ignore_failures,
        options.compare_only, options.bytes_per_second, options.blocks_per_chunk, options.block_size, options.replication,
        options.umask, list.account, list.login.token, list.login.authorities);
};
constexpr auto kItemFields = [](auto& item, auto visit) {
  auto& file = item.source;
  visit(item.action, item.target, item.offset, item.length, file.path, file.inode, file.length, file.block_size, file.replication,
        file.modified_ms, file.accessed_ms, file.owner, file.group, file.mode, file.under_construction, file.has_acl,
        file.symlink);
};
constexpr auto kResultFields = [](auto& result, auto visit) {
  visit(result.outcome, result.bytes_copied, result.message, result.digest.length, result.digest.crc32c, result.digest.blocks);
};

auto FieldWriter(ByteWriter& out) {
  return [&out](const auto&... fields) { (WriteField(out, fields), ...); };
}

auto FieldReader(ByteReader& in) {
  return [&in](auto&... fields) { (ReadField(in, fields), ...); };
}

}  // namespace

std::string EncodeWorkList(const WorkList& list) {
  ByteWriter out;
  kListFields(list, FieldWriter(out));
  for (const WorkItem& item : list.items) kItemFields(item, FieldWriter(out));
  return out.Take();
}

Result<WorkList> DecodeWorkList(std::string_view bytes) {
  ByteReader in(bytes);
  WorkList list;
  kListFields(list, FieldReader(in));
  bool is_valid = true;
  while (is_valid && in.ok() && in.left() > 0) {
    WorkItem& item = list.items.emplace_back();
    kItemFields(item, FieldReader(in));
    is_valid = item.action <= Action::kCopyChunk && item.offset <= item.source.length;
  }
  if (!is_valid || !in.ok()) return Corruption("the work list of a map is malformed");
  return list;
}

std::string EncodeResults(const std::vector<WorkResult>& results) {
  ByteWriter out;
  for (const WorkResult& result : results) kResultFields(result, FieldWriter(out));
  return out.Take();
}

Result<std::vector<WorkResult>> DecodeResults(std::string_view bytes) {
  ByteReader in(bytes);
  std::vector<WorkResult> results;
  while (in.left() > 0) {
    kResultFields(results.emplace_back(), FieldReader(in));
    if (!in.ok() || results.back().outcome > Outcome::kTargetFailed) return Corruption("the results of a map are malformed");
  }
  return results;
}

}  // namespace tusk::mr::distcp
