// CREATE, ALTER and DROP SUBSCRIPTION. The program that runs subscriptions checks their options and talks to the source.
//
// Invariant: whenever the source may have a replication slot, the catalog has its subscription.
#include <cinttypes>
#include <cstdio>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/process/installation.h"
#include "common/text/ascii.h"
#include "sqlgateway/language/dialect/statements.h"
#include "sqlgateway/server/worker/remote/statements.h"

namespace tusk::sql::worker {
namespace {

using remote::Subscription;
using SubscriptionAction = remote::SubscriptionRequest::Action;

constexpr int kSubscriptionStores = 20;
constexpr std::string_view kNotInPrerequisiteState = "55000";

std::string NewSubscriptionId() {
  char id[17];
  std::snprintf(id, sizeof id, "%016" PRIx64, SecureRandom64());
  return id;
}

Result<remote::OptionMap> SubscriptionOptionsOf(dialect::Nodes definitions) {
  remote::OptionMap options;
  for (const auto& option : dialect::OptionsOf(definitions)) {
    if (!options.insert(option).second) return Refuse(sqlstate::kSyntaxError, "conflicting or redundant options");
  }
  return options;
}

Result<bool> TakeBooleanOption(remote::OptionMap& options, const std::string& name, bool otherwise) {
  const auto option = options.extract(name);
  if (!option) return otherwise;
  return BooleanOption(name, option.mapped());
}

bool HasNoSlot(const remote::OptionMap& options) {
  return options.contains("slot_name") && text::EqualsIgnoreCase(options.at("slot_name"), "none");
}

Status AddPublications(dialect::Nodes names, Subscription* subscription) {
  for (const std::string& name : dialect::StringsOf(names)) {
    if (std::ranges::count(subscription->publications, name) > 0)
      return Refuse(sqlstate::kDuplicateObject,
                    "publication \"" + name + "\" is already in subscription \"" + subscription->name + "\"");
    subscription->publications.push_back(name);
  }
  return OkStatus();
}

Status DropPublications(dialect::Nodes names, Subscription* subscription) {
  constexpr std::string_view kInvalidDefinition = "42P17";
  for (const std::string& name : dialect::StringsOf(names)) {
    if (std::erase(subscription->publications, name) == 0)
      return Refuse(kInvalidDefinition, "publication \"" + name + "\" is not in subscription \"" + subscription->name + "\"");
  }
  return subscription->publications.empty() ? Refuse(kInvalidDefinition, "cannot drop all the publications from a subscription")
                                            : OkStatus();
}

Status RequireAlone(const Work& work, const std::string& statement) {
  return work.is_alone ? OkStatus() : Refuse(sqlstate::kActiveTransaction, statement + " cannot run inside a transaction block");
}

Status DuplicateSubscription(const std::string& name) {
  return Refuse(sqlstate::kDuplicateObject, "subscription \"" + name + "\" already exists");
}

Result<Subscription*> GetOwnSubscription(RemoteChange& change, const std::string& name) {
  Subscription* const subscription = FindNamed(change.catalog.subscriptions, name);
  if (subscription == nullptr) return Refuse(sqlstate::kUndefinedObject, "subscription \"" + name + "\" does not exist");
  TUSK_TRY(change.context.RequireOwner(subscription->owner, "subscription " + name));
  return subscription;
}

Status RequestOfSource(RemoteChange& change, const remote::SubscriptionRequest& request) {
  TUSK_ASSIGN(const std::vector<std::string> notices, remote::SendSubscriptionRequest(request, change.context.StopCheck()));
  for (const std::string& notice : notices) change.work.Notice(notice);
  return OkStatus();
}

// Applies the edit to the newest catalog, and stores it at once.
Status StoreEdit(const RemoteContext& context, const std::function<Status(remote::RemoteCatalog&)>& edit) {
  for (int attempt = 1;; ++attempt) {
    TUSK_ASSIGN(remote::RemoteCatalog catalog, context.Load());
    TUSK_TRY(edit(catalog));
    Status stored = context.Store(catalog);
    if (stored.ok() || FromStatus(stored).code != sqlstate::kSerialization || attempt == kSubscriptionStores) return stored;
  }
}

Status StoreEnabled(const RemoteContext& context, const Subscription& subscription, bool enabled) {
  return StoreEdit(context, [&](remote::RemoteCatalog& catalog) {
    const auto found = std::ranges::find(catalog.subscriptions, subscription.id, &Subscription::id);
    if (found == catalog.subscriptions.end())
      return Refuse(sqlstate::kUndefinedObject, "subscription \"" + subscription.name + "\" has been dropped meanwhile");
    found->enabled = enabled;
    return OkStatus();
  });
}

Status RemoveSubscription(const RemoteContext& context, const Subscription& subscription) {
  TUSK_TRY(StoreEdit(context, [&](remote::RemoteCatalog& catalog) {
    std::erase_if(catalog.subscriptions, [&](const Subscription& other) { return other.id == subscription.id; });
    return OkStatus();
  }));
  TUSK_ASSIGN(const auto files, context.GatewayFiles());
  return files->Delete(remote::SubscriptionFolder(context.catalog.warehouse(), subscription), true, dfs::Trash::kSkip).status();
}

Result<Subscription> NewSubscription(Work& work, const PgQuery__CreateSubscriptionStmt& statement) {
  Subscription subscription{
      .id = NewSubscriptionId(), .name = statement.subname, .owner = work.user, .connection = statement.conninfo};
  TUSK_TRY(AddPublications(dialect::List(statement.n_publication, statement.publication), &subscription));
  TUSK_ASSIGN(subscription.options, SubscriptionOptionsOf(dialect::List(statement.n_options, statement.options)));
  remote::OptionMap copy = subscription.options;
  TUSK_ASSIGN(const bool connects, TakeBooleanOption(copy, "connect", true));
  TUSK_ASSIGN(subscription.enabled, TakeBooleanOption(subscription.options, "enabled", connects));
  if (subscription.enabled && !connects)
    return Refuse(sqlstate::kSyntaxError, "connect = false and enabled = true are mutually exclusive options");
  if (subscription.enabled && HasNoSlot(subscription.options))
    return Refuse(sqlstate::kSyntaxError, "subscription with slot_name = NONE must also set enabled = false");
  const Result<std::string> schema = work.names.SchemaForNew({"", subscription.name});
  subscription.default_schema = schema.ok() && *schema != catalog::kTemporary ? *schema : std::string(catalog::kPublic);
  return subscription;
}

}  // namespace

Status CreateSubscription(RemoteChange& change, const PgQuery__CreateSubscriptionStmt& statement) {
  const RemoteContext& context = change.context;
  TUSK_TRY(RequireAlone(change.work, "CREATE SUBSCRIPTION"));
  TUSK_ASSIGN(const bool is_superuser, context.IsSuperuser(change.work.user));
  if (!is_superuser) return Refuse(sqlstate::kNoPermission, "must be superuser to create subscriptions");
  TUSK_ASSIGN(Subscription subscription, NewSubscription(change.work, statement));
  const bool enables = std::exchange(subscription.enabled, false);
  change.work.committing();
  TUSK_TRY(StoreEdit(context, [&](remote::RemoteCatalog& catalog) {
    if (FindNamed(catalog.subscriptions, subscription.name) != nullptr) return DuplicateSubscription(subscription.name);
    subscription.oid = catalog.NewOid();
    catalog.subscriptions.push_back(subscription);
    return OkStatus();
  }));
  TUSK_ASSIGN(const auto files, context.GatewayFiles());
  Status created = files->Mkdirs(remote::SubscriptionFolder(context.catalog.warehouse(), subscription), false);
  if (created.ok()) created = RequestOfSource(change, {SubscriptionAction::kCreate, subscription});
  if (created.ok()) return enables ? StoreEnabled(context, subscription, true) : OkStatus();
  // Without an answer, nobody knows whether the source has a slot.
  if (created.code() == Code::kCancelled || created.code() == Code::kUnavailable)
    return Refuse(FromStatus(created).code, created.message(), "The subscription exists, and is disabled. Drop it.");
  TUSK_TRY(RemoveSubscription(context, subscription));
  return created;
}

Status DropSubscription(RemoteChange& change, const PgQuery__DropSubscriptionStmt& statement) {
  const std::string name = statement.subname;
  if (FindNamed(change.catalog.subscriptions, name) == nullptr)
    return SkipOrRefuse(change.work, statement.missing_ok, sqlstate::kUndefinedObject,
                        "subscription \"" + name + "\" does not exist");
  TUSK_ASSIGN(const Subscription* const found, GetOwnSubscription(change, name));
  TUSK_TRY(RequireAlone(change.work, "DROP SUBSCRIPTION"));
  Subscription subscription = *found;
  change.work.committing();
  if (std::exchange(subscription.enabled, false)) TUSK_TRY(StoreEnabled(change.context, subscription, false));
  if (const Status dropped = RequestOfSource(change, {SubscriptionAction::kDrop, subscription}); !dropped.ok()) {
    SqlError error = FromStatus(dropped);
    error.hint =
        "The subscription is disabled, and the source may still keep its log for it. Run the statement again. To drop "
        "it without the source, first run ALTER SUBSCRIPTION ... SET (slot_name = NONE), and drop the slot there yourself.";
    return ToStatus(error);
  }
  return RemoveSubscription(change.context, subscription);
}

Status AlterSubscription(RemoteChange& change, const PgQuery__AlterSubscriptionStmt& statement) {
  TUSK_ASSIGN(Subscription* const subscription, GetOwnSubscription(change, statement.subname));
  const Subscription before = *subscription;
  TUSK_ASSIGN(remote::OptionMap options, SubscriptionOptionsOf(dialect::List(statement.n_options, statement.options)));
  const dialect::Nodes publications = dialect::List(statement.n_publication, statement.publication);
  bool refreshes = !publications.empty();
  if (refreshes) {
    TUSK_ASSIGN(refreshes, TakeBooleanOption(options, "refresh", true));
  }
  switch (statement.kind) {
    case PG_QUERY__ALTER_SUBSCRIPTION_TYPE__ALTER_SUBSCRIPTION_ENABLED: {
      TUSK_ASSIGN(subscription->enabled, TakeBooleanOption(options, "enabled", true));
      if (!subscription->enabled) return OkStatus();
      if (HasNoSlot(subscription->options))
        return Refuse(kNotInPrerequisiteState, "cannot enable subscription that does not have a slot name");
      const Result<std::string> program = process::FindTuskProgram(remote::kSubscriptionProgram);
      return program.ok() ? OkStatus() : Refuse(sqlstate::kNotSupported, program.status().message());
    }
    case PG_QUERY__ALTER_SUBSCRIPTION_TYPE__ALTER_SUBSCRIPTION_OPTIONS:
      if (HasNoSlot(options) && subscription->enabled)
        return Refuse(kNotInPrerequisiteState, "cannot set slot_name = NONE for enabled subscription");
      for (const auto& [name, value] : options) subscription->options[name] = value;
      // This is the way out when the source is gone.
      if (HasNoSlot(options) && options.size() == 1) return OkStatus();
      break;
    case PG_QUERY__ALTER_SUBSCRIPTION_TYPE__ALTER_SUBSCRIPTION_CONNECTION: subscription->connection = statement.conninfo; break;
    case PG_QUERY__ALTER_SUBSCRIPTION_TYPE__ALTER_SUBSCRIPTION_SET_PUBLICATION:
      subscription->publications.clear();
      [[fallthrough]];
    case PG_QUERY__ALTER_SUBSCRIPTION_TYPE__ALTER_SUBSCRIPTION_ADD_PUBLICATION:
      TUSK_TRY(AddPublications(publications, subscription));
      break;
    case PG_QUERY__ALTER_SUBSCRIPTION_TYPE__ALTER_SUBSCRIPTION_DROP_PUBLICATION:
      TUSK_TRY(DropPublications(publications, subscription));
      break;
    case PG_QUERY__ALTER_SUBSCRIPTION_TYPE__ALTER_SUBSCRIPTION_REFRESH: refreshes = true; break;
    default:
      return Refuse(sqlstate::kNotSupported, "ALTER SUBSCRIPTION ... SKIP is not supported",
                    "A change that cannot be applied stops only its table. REFRESH PUBLICATION copies that table again.");
  }
  if (refreshes) {
    ++subscription->refreshes;
    subscription->refresh_options = std::move(options);
  }
  return RequestOfSource(change, {SubscriptionAction::kAlter, *subscription, before});
}

Status RenameSubscription(RemoteChange& change, const std::string& name, const std::string& new_name) {
  TUSK_ASSIGN(Subscription* const subscription, GetOwnSubscription(change, name));
  if (FindNamed(change.catalog.subscriptions, new_name) != nullptr) return DuplicateSubscription(new_name);
  subscription->name = new_name;
  return OkStatus();
}

Status ChangeSubscriptionOwner(RemoteChange& change, const std::string& name, const std::string& owner) {
  TUSK_ASSIGN(Subscription* const subscription, GetOwnSubscription(change, name));
  TUSK_ASSIGN(const bool is_superuser, change.context.IsSuperuser(owner));
  if (!is_superuser) {
    return Refuse(sqlstate::kNoPermission, "permission denied to change owner of subscription \"" + name + "\"",
                  "The owner of a subscription must be a superuser.");
  }
  subscription->owner = owner;
  return OkStatus();
}

}  // namespace tusk::sql::worker
