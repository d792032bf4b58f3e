// Everything that SQL statements have defined about other databases: wrappers, servers, user mappings and subscriptions. It is
// one JSON document (docs/developing/formats/tables.md), which contains passwords. Foreign tables are relations, and are not in it.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/storage/remote/subscription.h"

namespace tusk::sql::remote {

// In the order in which they were given.
using OptionList = std::vector<std::pair<std::string, std::string>>;

// Stands for all users, as a grantee and in a user mapping.
inline constexpr const char* kEverybody = "public";

struct Wrapper {
  // The extension of the same name has the next oid.
  uint32_t oid = 0;
  std::string name{}, owner{};
  // The users who have USAGE.
  std::set<std::string> grantees{};
  bool operator==(const Wrapper&) const = default;
};

struct UserMapping {
  uint32_t oid = 0;
  std::string user{};
  OptionList options{};
  bool operator==(const UserMapping&) const = default;
};

struct Server {
  uint32_t oid = 0;
  std::string name{}, owner{};
  std::set<std::string> grantees{};
  std::string wrapper{}, type{}, version{};
  OptionList options{};
  std::vector<UserMapping> mappings{};
  bool operator==(const Server&) const = default;
};

struct RemoteCatalog {
  // The number of changes that have been stored.
  int64_t version = 0;
  uint32_t last_oid = 0;
  std::vector<Wrapper> wrappers{};
  std::vector<Server> servers{};
  std::vector<Subscription> subscriptions{};

  // An oid is never used twice, so a foreign table cannot come to mean a later server.
  uint32_t NewOid();
  bool operator==(const RemoteCatalog&) const = default;
};

std::string ToJson(const RemoteCatalog& catalog);
// Errors: kCorruption, which does not quote the text.
Result<RemoteCatalog> ParseRemoteCatalog(std::string_view text);

// Returns null if there is no such option.
const std::string* FindOption(const OptionList& options, std::string_view name);

}  // namespace tusk::sql::remote
