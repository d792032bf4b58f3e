// A subscription as CREATE SUBSCRIPTION stores it, and what SQL statements ask of the program that runs subscriptions.
//
// The gateway keeps that program running, without arguments, while a subscription is enabled. A statement starts it once more,
// with the argument kSubscriptionRequestFlag. The SQL worker does not interpret the connection or the options.
// Errors: those of the file system. Thread: any.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"

namespace tusk::sql::remote {

inline constexpr std::string_view kSubscriptionProgram = "tusk_sqlsubscriptions", kSubscriptionRequestFlag = "--request";

// The names are in lower case. An option that was given without a value has the value "true".
using OptionMap = std::map<std::string, std::string>;

struct Subscription {
  // It stays when the subscription is renamed, and no other subscription ever has it. It has 16 hexadecimal digits.
  std::string id{};
  uint32_t oid = 0;
  // The owner is a superuser, and owns the tables.
  std::string name{}, owner{};
  // It may contain a password, and must therefore not be shown.
  std::string connection{};
  std::vector<std::string> publications{};
  // All options of WITH and SET, except `enabled`.
  OptionMap options{};
  bool enabled = false;
  // The first schema of the creator's search path.
  std::string default_schema{};
  // The number of statements that have asked to read the list of tables again, and the options of the last one.
  int64_t refreshes = 0;
  OptionMap refresh_options{};

  bool operator==(const Subscription&) const = default;
};

// In these functions, `files` acts as the gateway's own user.
Result<std::vector<Subscription>> ListSubscriptions(dfs::FileSystem& files, const std::string& warehouse);
// The directory for the subscription's status and other state. CREATE makes it, and DROP deletes it. Others must not make it.
std::string SubscriptionFolder(const std::string& warehouse, const Subscription& subscription);

struct SubscriptionRequest {
  enum class Action : uint8_t {
    // The subscription has been stored as disabled. It is removed again if the request fails.
    kCreate,
    // The change is stored only if the request succeeds. ENABLE and DISABLE make no request.
    kAlter,
    // The subscription has been disabled, but its job may still run. It is removed only if the request succeeds.
    kDrop,
  };
  Action action = Action::kCreate;
  Subscription subscription{};
  // For kAlter, this is the subscription without the change.
  Subscription before{};
};

// Returns notices for the user. An error may carry an SQLSTATE and a hint (protocol/sql_error.h).
using SubscriptionHandler = std::function<Result<std::vector<std::string>>(const SubscriptionRequest&)>;

// Starts the program, and returns its handler's answer. It gives up when `is_stopped` returns true.
Result<std::vector<std::string>> SendSubscriptionRequest(const SubscriptionRequest& request, std::function<bool()> is_stopped);
// Reads the worker's request, and sends the handler's answer. Returns the exit code of the process.
int ServeSubscriptionRequest(const SubscriptionHandler& handler);

}  // namespace tusk::sql::remote
