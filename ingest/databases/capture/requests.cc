#include "ingest/databases/capture/requests.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "ingest/databases/capture/open_source.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::databases::capture {
namespace {

using sql::remote::Subscription;
using Notices = std::vector<std::string>;

std::string SlotNameOf(const Subscription& subscription) {
  const auto name = subscription.options.find("slot_name");
  return name == subscription.options.end() ? "" : name->second;
}

// As in PostgreSQL, slot_name = NONE parts a subscription from a source that is gone, so that it can be dropped.
bool IsDetached(const Subscription& subscription) { return text::EqualsIgnoreCase(SlotNameOf(subscription), "none"); }

Status DropAtSource(const Subscription& subscription, const std::string& allowed_hosts) {
  TUSK_ASSIGN(const SubscriptionOptions options, ParseSubscriptionOptions(subscription.options));
  TUSK_ASSIGN(const auto source, OpenSource(subscription, options, allowed_hosts));
  return source->Drop();
}

Result<Notices> Drop(const Subscription& subscription, const std::string& allowed_hosts) {
  if (IsDetached(subscription)) return Notices{"what the subscription has created at the source, such as a slot, stays there"};
  const Status dropped = DropAtSource(subscription, allowed_hosts);
  if (dropped.ok()) return Notices();
  return sql::Refuse(sql::FromStatus(dropped).code, sql::ToPlainStatus(dropped).message(),
                     "To drop the subscription without its source, first run ALTER SUBSCRIPTION ... SET (slot_name = NONE).");
}

Status CheckChange(const Subscription& before, const Subscription& after, const SubscriptionOptions& options) {
  TUSK_ASSIGN(const SubscriptionOptions old_options, ParseSubscriptionOptions(before.options));
  TUSK_TRY(CheckAlteration(old_options, options));
  for (const auto& [name, value] : after.refresh_options) {
    if (name != "copy_data") return InvalidArgument("unrecognized subscription parameter: \"" + name + "\"");
  }
  TUSK_TRY(ParseSubscriptionOptions(after.refresh_options).status());
  if (IsDetached(after) && after.enabled) return InvalidArgument("cannot set slot_name = NONE for enabled subscription");
  return OkStatus();
}

Result<Notices> CheckTables(ChangeSource& source, const SubscriptionOptions& options) {
  TUSK_ASSIGN(const std::optional<std::vector<ListedTable>> listed, source.ListTables());
  if (!listed) return Notices();
  Notices notices;
  for (const ListedTable& table : *listed) {
    if (!table.warning.empty()) notices.push_back(table.name.Text() + ": " + table.warning);
  }
  for (const std::string& item : options.text_columns) {
    const SubscriptionOptions one{.text_columns = {item}};
    if (std::ranges::all_of(*listed, [&one](const ListedTable& table) { return one.TextColumnsOf(table.name).empty(); }))
      notices.push_back("text_columns names " + item + ", but the source has no such table");
  }
  return notices;
}

}  // namespace

Result<Notices> ServeRequest(const sql::remote::SubscriptionRequest& request, const std::string& allowed_hosts) {
  using Action = sql::remote::SubscriptionRequest::Action;
  const Subscription& subscription = request.subscription;
  if (request.action == Action::kDrop) return Drop(subscription, allowed_hosts);
  TUSK_ASSIGN(const SubscriptionOptions options, ParseSubscriptionOptions(subscription.options));
  if (request.action == Action::kAlter) {
    TUSK_TRY(CheckChange(request.before, subscription, options));
    if (IsDetached(subscription)) return Notices();
  } else if (!options.connects) {
    return Notices{
        "the subscription is not connected; to start it, enable it and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION"};
  }
  TUSK_ASSIGN(const auto source, OpenSource(subscription, options, allowed_hosts));
  TUSK_ASSIGN(Notices notices, CheckTables(*source, options));
  if (request.action == Action::kCreate) TUSK_TRY(source->Prepare());
  return notices;
}

}  // namespace tusk::databases::capture
