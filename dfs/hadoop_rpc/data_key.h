// The keys with which Hadoop's clients log in to DataNodes and encrypt blocks (docs/developing/formats/tokens.md).
//
// A key follows from the cluster's secret and its nonce. The nonce names the login that fetched it, so that revocations apply.
// Thread: pure functions.
#pragma once

#include <string>

#include "common/login/logins.h"
#include "dfs/hadoop_rpc/proto/hdfs.pb.h"

namespace tusk::dfs::hadoop {

// A login, and the password with which a client must prove it.
struct ClaimedLogin {
  login::Login login;
  std::string password;
};

proto::DataEncryptionKey MakeDataKey(const login::Logins& logins, const login::Login& login, uint64_t random);
// `name` is the user name of DIGEST-MD5. kNotFound: the key has expired, and the client should fetch another.
Result<ClaimedLogin> ReadDataKeyName(const login::Logins& logins, const std::string& name);

}  // namespace tusk::dfs::hadoop
