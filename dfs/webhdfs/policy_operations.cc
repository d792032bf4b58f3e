// The operations of WebHDFS on storage policies, and Tusk's own on erasure coding policies.
#include "common/base/try.h"
#include "dfs/webhdfs/file_json.h"
#include "dfs/webhdfs/operation.h"

namespace tusk::dfs::webhdfs {
namespace {

void PolicyToJson(const StoragePolicy& policy, JsonWriter& json) {
  const auto name = [](StorageType type) { return Name(type); };
  json.Object([&] {
    json.Add("copyOnCreateFile", policy.only_at_creation);
    json.Array("creationFallbacks", policy.creation_fallbacks, name);
    json.Add("id", policy.id, "name", policy.name);
    json.Array("replicationFallbacks", policy.replication_fallbacks, name);
    json.Array("storageTypes", policy.types, name);
  });
}

Status GetAllStoragePolicy(Call& call) {
  return AnswerJson(call, "BlockStoragePolicies", [&](JsonWriter& json) {
    json.Array("BlockStoragePolicy", StoragePolicies(), [&](const StoragePolicy& policy) { PolicyToJson(policy, json); });
  });
}

Status GetStoragePolicy(Call& call) {
  TUSK_ASSIGN(const FileStatus file, call.fs.Stat(call.path));
  return AnswerJson(call, [&](JsonWriter& json) {
    json.Add("BlockStoragePolicy", [&] { PolicyToJson(StoragePolicyOrHot(file.storage_policy), json); });
  });
}

Status SetStoragePolicy(Call& call) {
  const std::string name = call.parameters.Text("storagepolicy");
  const StoragePolicy* policy = FindStoragePolicy(std::string_view(name));
  if (policy == nullptr) return InvalidParameter("storagepolicy", name, "is no storage policy; GETALLSTORAGEPOLICY lists them");
  TUSK_TRY(call.fs.SetStoragePolicy(call.path, policy->id));
  return AnswerNothing(call);
}

Status UnsetStoragePolicy(Call& call) {
  TUSK_TRY(call.fs.SetStoragePolicy(call.path, kNoStoragePolicy));
  return AnswerNothing(call);
}

Status SatisfyStoragePolicy(Call& call) {
  TUSK_TRY(call.fs.SatisfyStoragePolicy(call.path));
  return AnswerNothing(call);
}

// These have other names than HDFS's, whose answers would tell a client that the files are striped.
Status GetErasurePolicy(Call& call) {
  TUSK_ASSIGN(const ErasurePolicy policy, call.fs.GetErasurePolicy(call.path));
  return AnswerJson(call, "ErasurePolicy",
                    [&](JsonWriter& json) { json.Add("name", Name(policy.code), "directory", policy.directory); });
}

Status SetErasurePolicy(Call& call) {
  const std::string name = call.parameters.Text("policy");
  const Result<ErasureCode> code = ParseErasurePolicy(name);
  if (!code.ok()) return InvalidParameter("policy", name, "is no erasure coding policy; `tusk ec list` shows them");
  TUSK_TRY(call.fs.SetErasurePolicy(call.path, *code));
  return AnswerNothing(call);
}

Status UnsetErasurePolicy(Call& call) {
  TUSK_TRY(call.fs.SetErasurePolicy(call.path, std::nullopt));
  return AnswerNothing(call);
}

}  // namespace

std::span<const NamedOperation> PolicyOperations() {
  static constexpr NamedOperation kOperations[] = {
      {"GET", "GETALLSTORAGEPOLICY", GetAllStoragePolicy},   {"GET", "GETSTORAGEPOLICY", GetStoragePolicy},
      {"PUT", "SETSTORAGEPOLICY", SetStoragePolicy},         {"POST", "UNSETSTORAGEPOLICY", UnsetStoragePolicy},
      {"PUT", "SATISFYSTORAGEPOLICY", SatisfyStoragePolicy}, {"GET", "GETERASUREPOLICY", GetErasurePolicy},
      {"PUT", "SETERASUREPOLICY", SetErasurePolicy},         {"POST", "UNSETERASUREPOLICY", UnsetErasurePolicy},
  };
  return kOperations;
}

}  // namespace tusk::dfs::webhdfs
