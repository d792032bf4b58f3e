// Hands renewed keys for S3 from a command to the maps of its job, through the job's private directory.
//
// Invariant: keys are written only after a map has asked for them, so a job that does not use S3 never stores any.
// Thread: any. A KeyRelay has a thread of its own.
#pragma once

#include <string>
#include <thread>

#include "common/s3/account.h"
#include "dfs/client/file_system.h"

namespace tusk::mr::distcp {

// The command's side. It works until it is destroyed.
class KeyRelay {
 public:
  KeyRelay(const config::Config& config, dfs::FileSystem& fs, const std::string& job_directory);

 private:
  std::jthread thread_;
};

// A map's side. It does not wait: the first call asks for keys and fails, and a later one has them.
Result<s3::Account> FetchRelayedKeys(dfs::FileSystem& fs, const std::string& job_directory);

}  // namespace tusk::mr::distcp
