// Closes the catalog's znodes to other clients of the coordination service, with an ACL of ZooKeeper's scheme `digest`.
//
// Thread: any.
#pragma once

#include <memory>
#include <string>

#include "coordination/client/native_client.h"

namespace tusk::tablets {

// `login` is USER:PASSWORD. Every znode that the client creates admits only that login, or everybody if it is empty.
Result<std::unique_ptr<coordination::NativeClient>> ConnectToCatalog(coordination::NativeClient::Options options,
                                                                     const std::string& login);

// Makes all existing znodes of the catalog admit `after` instead of `before`. It can be repeated after an error.
// The same goes for those below `hbase_znode` if tablet servers have written them, but these stay readable.
Status ChangeCatalogLogin(coordination::NativeClient::Options options, const std::string& before, const std::string& after,
                          const std::string& hbase_znode);

}  // namespace tusk::tablets
