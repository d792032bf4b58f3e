#include "mapreduce/distcp/temporary_names.h"

#include "common/base/random.h"
#include "common/storage/crc32c.h"
#include "mapreduce/distcp/attributes.h"

namespace tusk::mr::distcp {
namespace {

constexpr std::string_view kTemporaryMark = ".tusk-distcp.";

}  // namespace

std::string TemporaryPrefix(std::string_view target) {
  const size_t name = target.rfind('/') + 1;
  return std::string(target.substr(0, name)).append(kTemporaryMark) +
         std::to_string(storage::Crc32c(target.data() + name, target.size() - name)) + ".";
}

std::string_view TemporaryPrefixIn(std::string_view path) {
  const size_t name = path.rfind('/') + 1;
  if (!path.substr(name).starts_with(kTemporaryMark)) return {};
  return path.substr(0, path.find('.', name + kTemporaryMark.size()) + 1);
}

std::string TemporaryPath(const std::string& target) { return TemporaryPrefix(target) + std::to_string(SecureRandom64()); }

std::string ChunkPath(const WorkItem& chunk, const CopyOptions& options) {
  const FileStatus& source = chunk.source;
  const dfs::CreateOptions create = CreateOptionsFor(source, options);
  std::string path = TemporaryPrefix(chunk.target) + "chunk";
  for (const uint64_t number : {uint64_t{storage::Crc32c(source.path.data(), source.path.size())}, source.inode.value(),
                                static_cast<uint64_t>(source.modified_ms), source.length, create.block_size,
                                uint64_t{create.replication}, uint64_t{create.mode->mode}, chunk.offset, chunk.bytes()}) {
    path += "-" + std::to_string(number);
  }
  return path;
}

}  // namespace tusk::mr::distcp
