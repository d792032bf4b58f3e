// The NameNode as the calls of hdfs:// clients see it (dfs/hadoop_rpc/namenode/backend.h).
//
// Thread: namespace loop. Owner: NameNode, or a test.
#pragma once

#include <functional>

#include "dfs/hadoop_rpc/namenode/backend.h"
#include "dfs/namenode/service.h"

namespace tusk::dfs::namenode {

class Core;

class HadoopBackend final : public hadoop::Backend {
 public:
  // `core` returns null while an image is being installed.
  HadoopBackend(LocalService service, std::function<const Core*()> core) : service_(std::move(service)), core_(std::move(core)) {}

  Task<Status> Run(uint16_t method, const rpc::CallContext& context, capnp::AnyStruct::Reader request,
                   capnp::AnyStruct::Builder reply, Audit audit) override {
    return service_(method, context, request, reply, audit == Audit::kYes);
  }
  Role role() const override;
  std::chrono::milliseconds trash_interval() const override;
  InodeId FileOf(BlockId block) const override;
  InodeId InodeAt(const std::string& path) const override;
  std::optional<hadoop::FileTail> TailOf(InodeId file) const override;
  std::optional<std::string> PathOf(InodeId inode) const override;
  std::optional<uint16_t> ModeAboveMissingParent(const std::string& path) const override;
  bool IsSnapshottable(InodeId directory) const override;
  bool HasRecentImage(uint64_t seconds, uint64_t entries) const override;

 private:
  const LocalService service_;
  const std::function<const Core*()> core_;
};

}  // namespace tusk::dfs::namenode
