#include "sqlgateway/storage/tables/file_addresses.h"

#include "common/base/try.h"
#include "dfs/client/uri.h"
#include "sqlgateway/storage/tables/deletion_vector.h"
#include "sqlgateway/storage/tables/path_text.h"

namespace tusk::sql::tables {

Status CheckAddress(const dfs::FileSystem& fs, std::string_view path) {
  if (!HasScheme(path) && !path.starts_with("//")) return OkStatus();
  const auto own = dfs::PathInCluster(dfs::ClusterNamesOf(fs), (HasScheme(path) ? "" : "hdfs:") + std::string(path));
  return own.ok() ? OkStatus() : Status(Code::kUnimplemented, own.status().message());
}

Status CheckAddresses(const dfs::FileSystem& fs, const DataFile& file) {
  TUSK_TRY(CheckAddress(fs, file.path));
  // Only the storage type "p" has a URI, so the usual vectors are not parsed for each version of the table.
  if (file.deletion_vector.find("\"p\"") == std::string::npos) return OkStatus();
  TUSK_ASSIGN(const DeletionVector vector, ParseDeletionVector(file.deletion_vector));
  return CheckAddress(fs, vector.path);
}

}  // namespace tusk::sql::tables
