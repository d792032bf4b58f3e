// Follows the change data feed of a table of accounts. It keeps a copy of the table current, and appends each change to a history.
//
//   mirror_accounts accounts accounts_copy accounts_history
#include <cstdint>
#include <optional>
#include <string>

#include "sqlgateway/api/table_stream.h"

namespace {

struct AccountChange {
  int64_t id = 0;
  std::optional<std::string> owner{};
  std::string change{};
  template <class Self>
  static auto Parts(Self& self) {
    return tusk::sql::Columns("id", self.id, "owner", self.owner, "_change_type", self.change);
  }
};

void MirrorAccounts(tusk::stream::Environment& env) {
  const auto changes = env.From(tusk::sql::ChangesOf<AccountChange>(env, env.arguments().Get("TABLE")));
  changes.To(tusk::sql::TableOf<AccountChange>(env, env.arguments().Get("COPY"), {.upsert_key = {"id"}}));
  changes.To(tusk::sql::TableOf<AccountChange>(env, env.arguments().Get("HISTORY")));
}

}  // namespace

int main(int argc, char** argv) {
  auto usage = tusk::stream::StreamUsage("Copies a table of accounts, and keeps the history of its changes.");
  usage.positionals = {{"TABLE", "a table with the columns id and owner, and a change data feed"},
                       {"COPY", "a table with the same columns"},
                       {"HISTORY", "a table with these columns and _change_type"}};
  return tusk::sql::Main(argc, argv, MirrorAccounts, usage);
}
