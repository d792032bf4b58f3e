// A file that a user has dropped, on its way to becoming a table.
//
// The file is stored with the user's rights in the temporary directory of an SQL session, which only that user can enter. The gateway
// reads it as an external table, so its form and types are detected as for any other file.
//
// Recovery: the gateway deletes that directory when the connection ends, even if the console was killed.
// Errors:   kAborted while another request uses the upload, kQuotaExceeded beyond `max_bytes`, and those of the connection.
// Thread:   any.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <string>

#include "cluster/console/sql/connection.h"
#include "cluster/console/sql/messages.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/files/file_options.h"
#include "sqlgateway/tools/shell/staged_file.h"

namespace tusk::console {

class Upload {
 public:
  Upload(std::unique_ptr<GatewayConnection> connection, std::shared_ptr<dfs::FileSystem> files, std::string name)
      : connection_(std::move(connection)), files_(std::move(files)), name_(std::move(name)) {}
  Upload(const Upload&) = delete;
  ~Upload();

  // Stores the body of the request, and returns its size.
  Result<uint64_t> Receive(http::Exchange& exchange, uint64_t max_bytes);
  Result<json::object> Preview(const json::object& request);
  Result<json::object> CreateTable(const json::object& request);

  bool IsBusy() const { return is_busy_; }
  bool IsDisposable() const { return !is_busy_; }
  // Stops the request that uses the upload. The file is deleted when that request has let go of it.
  void End() { connection_->Abandon(); }

 private:
  template <class Work>
  auto Exclusively(const Work& work) -> decltype(work());
  // Defines the external table, and returns the query that reads it with the request's names and types.
  Result<std::string> DefineSource(const json::object& request, const sql::files::OptionList& options);
  Status DefineExternalTable(const std::vector<sql::shell::StagedColumn>& columns, const sql::files::OptionList& options);
  Result<json::object> DescribeForm(const sql::files::OptionList& options);

  const std::unique_ptr<GatewayConnection> connection_;
  const std::shared_ptr<dfs::FileSystem> files_;
  const std::string name_;
  std::string path_;
  std::atomic<bool> is_busy_ = false;
  bool has_become_table_ = false;
};

Status UploadTooLarge(uint64_t max_bytes);

}  // namespace tusk::console
