#include "sqlgateway/server/worker/remote/catalog_tables.h"

#include "common/base/clock.h"
#include "common/base/utf8.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/remote/foreign_tables.h"
#include "sqlgateway/storage/subscriptions/status.h"

namespace tusk::sql::worker {
namespace {

using warehouse::OrThrow;

template <class Options>
engine::Cell OptionsCell(const Options& options) {
  std::vector<std::string> texts;
  for (const auto& [name, value] : options) texts.push_back(name + "=" + value);
  return texts.empty() ? engine::Cell() : ToCell(texts);
}

template <class Object>
engine::Cell UsageAclCell(const Object& object) {
  if (object.grantees.empty()) return {};
  const std::string grantor = "=U/" + dialect::Identifier(object.owner);
  std::vector<std::string> items{dialect::Identifier(object.owner) + grantor};
  for (const std::string& user : object.grantees)
    items.push_back((user == remote::kEverybody ? "" : dialect::Identifier(user)) + grantor);
  return ToCell(items);
}

// A message may quote rows of the source, which not everybody may see, and which need not be UTF-8.
engine::Cell MessageCell(std::string message, bool is_superuser) {
  if (message.empty()) return {};
  if (!is_superuser) return "<insufficient privilege>";
  if (!IsUtf8(message))
    std::ranges::replace_if(
        message, [](char c) { return (c & 0x80) != 0; }, '?');
  return message;
}

// Everybody can occupy the directory's name. That must not break pg_roles and pg_depend, and no statement uses its content.
remote::RemoteCatalog LoadOrNothing(const RemoteContext& context) {
  Result<remote::RemoteCatalog> stored = context.Load();
  return stored.status().code() == Code::kPermissionDenied ? remote::RemoteCatalog() : OrThrow(std::move(stored));
}

// What the rows of all tables are made from.
struct RemoteListing {
  const RemoteContext& context;
  SystemCatalog& system;
  const remote::RemoteCatalog stored = LoadOrNothing(context);
  const std::string& user = system.state().user;
  const bool is_superuser = OrThrow(context.IsSuperuser(user));

  std::optional<subscriptions::SubscriptionStatus> StatusOf(const remote::Subscription& subscription) const {
    const auto status = subscriptions::ReadStatus(*OrThrow(context.GatewayFiles()),
                                                  remote::SubscriptionFolder(context.catalog.warehouse(), subscription));
    return status.status().code() == Code::kNotFound ? std::nullopt : OrThrow(status);
  }
};

// These users may own no relation, and would then be missing from pg_roles.
CatalogRows RemoteUserRows(const RemoteListing& listing) {
  std::set<std::string> users;
  for (const remote::Wrapper& wrapper : listing.stored.wrappers) users.insert(wrapper.owner);
  for (const remote::Subscription& subscription : listing.stored.subscriptions) users.insert(subscription.owner);
  for (const remote::Server& server : listing.stored.servers) {
    users.insert(server.owner);
    for (const remote::UserMapping& mapping : server.mappings) users.insert(mapping.user);
  }
  users.erase(remote::kEverybody);
  CatalogRows rows;
  for (const std::string& user : users) rows.push_back(MakeRow(listing.system.UserOid(user), user));
  return rows;
}

CatalogRows WrapperRows(const RemoteListing& listing) {
  CatalogRows rows;
  for (const remote::Wrapper& wrapper : listing.stored.wrappers)
    rows.push_back(MakeRow(wrapper.oid, wrapper.name, listing.system.UserOid(wrapper.owner), UsageAclCell(wrapper)));
  return rows;
}

CatalogRows ServerRows(const RemoteListing& listing) {
  CatalogRows rows;
  for (const remote::Server& server : listing.stored.servers) {
    const remote::Wrapper* const wrapper = FindNamed(listing.stored.wrappers, server.wrapper);
    rows.push_back(MakeRow(server.oid, server.name, listing.system.UserOid(server.owner), wrapper != nullptr ? wrapper->oid : 0,
                           UnlessEmpty(server.type), UnlessEmpty(server.version), UsageAclCell(server),
                           OptionsCell(server.options)));
  }
  return rows;
}

// PostgreSQL 15, pg_user_mappings, says who sees the options.
CatalogRows UserMappingRows(const RemoteListing& listing) {
  CatalogRows rows;
  for (const remote::Server& server : listing.stored.servers) {
    for (const remote::UserMapping& mapping : server.mappings) {
      const bool is_public = mapping.user == remote::kEverybody;
      const bool is_own = is_public ? server.owner == listing.user
                                    : mapping.user == listing.user && OrThrow(listing.context.MayUse(server, listing.user));
      rows.push_back(MakeRow(mapping.oid, server.oid, server.name, is_public ? 0 : listing.system.UserOid(mapping.user),
                             mapping.user, is_own || listing.is_superuser ? OptionsCell(mapping.options) : engine::Cell()));
    }
  }
  return rows;
}

CatalogRows SubscriptionRows(const RemoteListing& listing) {
  CatalogRows rows;
  for (const remote::Subscription& subscription : listing.stored.subscriptions) {
    const auto slot = subscription.options.find("slot_name");
    const std::string slot_name = slot == subscription.options.end() ? "tusk_" + subscription.id : slot->second;
    rows.push_back(MakeRow(subscription.oid, subscription.name, listing.system.UserOid(subscription.owner), subscription.enabled,
                           listing.is_superuser ? engine::Cell(subscription.connection) : engine::Cell(),
                           slot_name == "none" ? engine::Cell() : engine::Cell(slot_name), subscription.publications,
                           listing.is_superuser ? OptionsCell(subscription.options) : engine::Cell()));
  }
  return rows;
}

CatalogRows SubscriptionStatusRows(const RemoteListing& listing) {
  CatalogRows rows;
  for (const remote::Subscription& subscription : listing.stored.subscriptions) {
    const auto stored = listing.StatusOf(subscription);
    subscriptions::SubscriptionStatus status = stored.value_or(subscriptions::SubscriptionStatus());
    const bool is_expired = stored && status.IsExpired(Clock::System().WallMillis());
    const bool runs = subscription.enabled && stored && !is_expired;
    const std::string state = !subscription.enabled ? "disabled" : is_expired ? "stopped" : status.state;
    if (state == "stopped" && status.error.empty())
      status.error = "no SQL gateway runs the subscription; start one that has the source in sql.allowed_databases";
    rows.push_back(MakeRow(subscription.oid, subscription.name, runs ? ToCell(status.pid) : engine::Cell(), state,
                           MessageCell(status.error, listing.is_superuser), UnlessEmpty(status.gateway),
                           UnlessEmpty(status.position), status.batches, status.changes, status.committed_ms,
                           runs ? status.lag_ms : std::nullopt, runs ? status.retained_log_bytes : std::nullopt));
  }
  return rows;
}

CatalogRows SubscribedTableRows(const RemoteListing& listing) {
  CatalogRows rows;
  for (const remote::Subscription& subscription : listing.stored.subscriptions) {
    const auto status = listing.StatusOf(subscription).value_or(subscriptions::SubscriptionStatus());
    for (const subscriptions::TableStatus& table : status.tables) {
      rows.push_back(MakeRow(subscription.oid, subscription.name, table.schema, table.name, table.source_schema,
                             table.source_name, table.state, MessageCell(table.error, listing.is_superuser),
                             MessageCell(table.warning, listing.is_superuser), table.copied_rows));
    }
  }
  return rows;
}

CatalogRows ForeignTableRows(SystemCatalog& system, const engine::VirtualScan& scan) {
  CatalogRows rows;
  for (const RelationPtr& relation : RelationsOfScan(system, scan, {"oid"})) {
    if (const std::optional<uint32_t> server = ServerOidOf(relation->source))
      rows.push_back(MakeRow(relation->source.oid, *server, OptionsCell(OptionsOfForeignTable(*relation->source.definition))));
  }
  return rows;
}

// The arguments are the oid of a relation and the name of a column.
engine::Cell ForeignColumnOptions(SystemCatalog& system, const std::vector<std::string>& arguments) {
  const RelationPtr relation = system.Find(ParseOid(arguments[0]));
  if (!relation || !ServerOidOf(relation->source)) return {};
  const std::string* const name = RemoteColumnNameOption(*relation->source.definition, arguments[1]);
  return name == nullptr ? engine::Cell() : OptionsCell(remote::OptionList{{"column_name", *name}});
}

// The object and the user are names or oids. Everybody may use what is built in.
template <class Object>
bool HasUsage(const RemoteListing& listing, const std::vector<Object>& objects, const std::string& object,
              const std::string& user) {
  for (const Object& candidate : objects) {
    if (candidate.name == object || candidate.oid == ParseOid(object))
      return OrThrow(listing.context.MayUse(candidate, listing.system.UserName(ParseOid(user)).value_or(user)));
  }
  return true;
}

}  // namespace

void AddRemoteCatalogTables(CatalogRegistry& registry, const RemoteContext& context) {
  const auto add = [&](const char* name, std::string_view columns, CatalogRows (*rows)(const RemoteListing&)) {
    registry.AddTable(name, columns, {}, [&context, rows](SystemCatalog& system, const engine::VirtualScan&) {
      return rows({context, system});
    });
  };
  add("tusk_remote_users", "oid UINTEGER, name VARCHAR", RemoteUserRows);
  add("tusk_wrappers", "oid UINTEGER, name VARCHAR, owner_oid UINTEGER, acl VARCHAR[]", WrapperRows);
  add("tusk_servers",
      "oid UINTEGER, name VARCHAR, owner_oid UINTEGER, wrapper_oid UINTEGER, server_type VARCHAR, server_version VARCHAR, "
      "acl VARCHAR[], options VARCHAR[]",
      ServerRows);
  add("tusk_user_mappings",
      "oid UINTEGER, server_oid UINTEGER, server_name VARCHAR, user_oid UINTEGER, user_name VARCHAR, options VARCHAR[]",
      UserMappingRows);
  add("tusk_subscriptions",
      "oid UINTEGER, name VARCHAR, owner_oid UINTEGER, enabled BOOLEAN, conninfo VARCHAR, slot_name VARCHAR, "
      "publications VARCHAR[], options VARCHAR[]",
      SubscriptionRows);
  add("tusk_subscription_status",
      "oid UINTEGER, name VARCHAR, pid INTEGER, state VARCHAR, error VARCHAR, gateway VARCHAR, log_position VARCHAR, "
      "batches BIGINT, changes BIGINT, committed_ms BIGINT, lag_ms BIGINT, retained_log_bytes BIGINT",
      SubscriptionStatusRows);
  add("tusk_subscribed_tables",
      "oid UINTEGER, name VARCHAR, schema_name VARCHAR, table_name VARCHAR, source_schema VARCHAR, source_table VARCHAR, "
      "state VARCHAR, error VARCHAR, warning VARCHAR, copied_rows BIGINT",
      SubscribedTableRows);
  registry.AddTable("tusk_foreign_tables", "oid UINTEGER, server_oid UINTEGER, options VARCHAR[]", {"oid"}, ForeignTableRows);
  registry.AddFunction("tusk_foreign_column_options", {"UINTEGER", "VARCHAR"}, "VARCHAR[]", ForeignColumnOptions);
  registry.AddFunction("tusk_has_usage", {"VARCHAR", "VARCHAR", "VARCHAR"}, "BOOLEAN",
                       [&context](SystemCatalog& system, const std::vector<std::string>& given) {
                         const RemoteListing listing{context, system};
                         return ToCell(given[0] == "server" ? HasUsage(listing, listing.stored.servers, given[1], given[2])
                                                            : HasUsage(listing, listing.stored.wrappers, given[1], given[2]));
                       });
}

}  // namespace tusk::sql::worker
