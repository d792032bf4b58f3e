#include "sqlgateway/storage/remote/remote_catalog.h"

#include <boost/json.hpp>
#include <exception>

#include "common/base/random.h"

namespace tusk::sql::remote {
namespace {

namespace json = boost::json;

constexpr int kRemoteCatalogFormat = 1;
// Relations and users have lower oids.
constexpr uint32_t kFirstRemoteOid = 2'000'000'000, kFirstRemoteOidSpread = 100'000'000;

std::string TextAt(const json::value& object, std::string_view key) { return std::string(object.at(key).as_string()); }
uint32_t OidAt(const json::value& object, std::string_view key) { return object.at(key).to_number<uint32_t>(); }

template <class Options>
json::array OptionsToJson(const Options& options) {
  json::array list;
  for (const auto& [name, value] : options) list.push_back(json::object{{"name", name}, {"value", value}});
  return list;
}

template <class Options>
Options OptionsAt(const json::value& object, std::string_view key) {
  Options options;
  for (const json::value& option : object.at(key).as_array())
    options.insert(options.end(), {TextAt(option, "name"), TextAt(option, "value")});
  return options;
}

template <class Texts>
json::array TextsToJson(const Texts& texts) {
  json::array list;
  for (const std::string& text : texts) list.emplace_back(text);
  return list;
}

template <class Texts>
Texts TextsAt(const json::value& object, std::string_view key) {
  Texts texts;
  for (const json::value& text : object.at(key).as_array()) texts.insert(texts.end(), std::string(text.as_string()));
  return texts;
}

json::object ServerToJson(const Server& server) {
  json::array mappings;
  for (const UserMapping& mapping : server.mappings)
    mappings.push_back(json::object{{"oid", mapping.oid}, {"user", mapping.user}, {"options", OptionsToJson(mapping.options)}});
  return {
      {"oid", server.oid},         {"name", server.name}, {"owner", server.owner},     {"grantees", TextsToJson(server.grantees)},
      {"wrapper", server.wrapper}, {"type", server.type}, {"version", server.version}, {"options", OptionsToJson(server.options)},
      {"user_mappings", mappings}};
}

Server ServerOf(const json::value& object) {
  Server server{.oid = OidAt(object, "oid"),
                .name = TextAt(object, "name"),
                .owner = TextAt(object, "owner"),
                .grantees = TextsAt<std::set<std::string>>(object, "grantees"),
                .wrapper = TextAt(object, "wrapper"),
                .type = TextAt(object, "type"),
                .version = TextAt(object, "version"),
                .options = OptionsAt<OptionList>(object, "options")};
  for (const json::value& mapping : object.at("user_mappings").as_array())
    server.mappings.push_back({OidAt(mapping, "oid"), TextAt(mapping, "user"), OptionsAt<OptionList>(mapping, "options")});
  return server;
}

json::object SubscriptionToJson(const Subscription& subscription) {
  return {{"id", subscription.id},
          {"oid", subscription.oid},
          {"name", subscription.name},
          {"owner", subscription.owner},
          {"connection", subscription.connection},
          {"publications", TextsToJson(subscription.publications)},
          {"options", OptionsToJson(subscription.options)},
          {"enabled", subscription.enabled},
          {"default_schema", subscription.default_schema},
          {"refreshes", subscription.refreshes},
          {"refresh_options", OptionsToJson(subscription.refresh_options)}};
}

Subscription SubscriptionOf(const json::value& object) {
  return {.id = TextAt(object, "id"),
          .oid = OidAt(object, "oid"),
          .name = TextAt(object, "name"),
          .owner = TextAt(object, "owner"),
          .connection = TextAt(object, "connection"),
          .publications = TextsAt<std::vector<std::string>>(object, "publications"),
          .options = OptionsAt<OptionMap>(object, "options"),
          .enabled = object.at("enabled").as_bool(),
          .default_schema = TextAt(object, "default_schema"),
          .refreshes = object.at("refreshes").as_int64(),
          .refresh_options = OptionsAt<OptionMap>(object, "refresh_options")};
}

}  // namespace

uint32_t RemoteCatalog::NewOid() {
  // The random start keeps the oids apart from those of a catalog that was deleted.
  if (last_oid == 0) last_oid = kFirstRemoteOid + static_cast<uint32_t>(SecureRandom64() % kFirstRemoteOidSpread);
  return ++last_oid;
}

std::string ToJson(const RemoteCatalog& catalog) {
  json::array wrappers, servers, subscriptions;
  for (const Wrapper& wrapper : catalog.wrappers) {
    wrappers.push_back(json::object{
        {"oid", wrapper.oid}, {"name", wrapper.name}, {"owner", wrapper.owner}, {"grantees", TextsToJson(wrapper.grantees)}});
  }
  for (const Server& server : catalog.servers) servers.push_back(ServerToJson(server));
  for (const Subscription& subscription : catalog.subscriptions) subscriptions.push_back(SubscriptionToJson(subscription));
  return json::serialize(json::object{{"format", kRemoteCatalogFormat},
                                      {"version", catalog.version},
                                      {"last_oid", catalog.last_oid},
                                      {"wrappers", wrappers},
                                      {"servers", servers},
                                      {"subscriptions", subscriptions}});
}

Result<RemoteCatalog> ParseRemoteCatalog(std::string_view text) {
  try {
    json::parse_options options;
    options.allow_invalid_utf8 = true;
    const json::value document = json::parse(text, {}, options);
    if (document.at("format") != kRemoteCatalogFormat)
      return Corruption("the catalog of servers and subscriptions has an unknown format; a newer program may have written it");
    RemoteCatalog catalog{.version = document.at("version").as_int64(), .last_oid = OidAt(document, "last_oid")};
    for (const json::value& wrapper : document.at("wrappers").as_array()) {
      catalog.wrappers.push_back({OidAt(wrapper, "oid"), TextAt(wrapper, "name"), TextAt(wrapper, "owner"),
                                  TextsAt<std::set<std::string>>(wrapper, "grantees")});
    }
    for (const json::value& server : document.at("servers").as_array()) catalog.servers.push_back(ServerOf(server));
    for (const json::value& subscription : document.at("subscriptions").as_array())
      catalog.subscriptions.push_back(SubscriptionOf(subscription));
    return catalog;
  } catch (const std::exception&) {
    return Corruption("the catalog of servers and subscriptions is damaged");
  }
}

const std::string* FindOption(const OptionList& options, std::string_view name) {
  for (const auto& [key, value] : options) {
    if (key == name) return &value;
  }
  return nullptr;
}

}  // namespace tusk::sql::remote
