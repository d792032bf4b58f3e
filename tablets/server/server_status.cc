#include "tablets/server/server_status.h"

#include <algorithm>
#include <cmath>

#include "common/base/json_writer.h"

namespace tusk::tablets {
namespace {

// The text of an error can name a table and a row.
std::string ProblemText(const Status& problem, bool is_shown) {
  return is_shown || problem.ok() ? problem.message() : "<insufficient privilege>";
}

bool MayRead(const Caller& reader, const std::shared_ptr<const Table>& table) {
  return table != nullptr && HasPermission(reader, table->record(), Permission::kRead);
}

std::shared_ptr<const Table> TableOfTablet(const CatalogView& view, const std::string& id) {
  const auto tablet = view.tablets().find(id);
  return tablet == view.tablets().end() ? nullptr : view.TableById(tablet->second->record.table());
}

size_t CountUnassignedOf(const CatalogView& view, const std::string& table) {
  return static_cast<size_t>(std::ranges::count_if(
      view.TabletsOf(table), [&](const auto& tablet) { return !view.servers().contains(tablet.second->record.owner()); }));
}

void AddTables(JsonWriter& json, const CatalogView& view, const Caller& reader) {
  std::map<std::string, std::shared_ptr<const Table>> by_name;
  for (const auto& [id, table] : view.tables()) {
    if (MayRead(reader, view.TableById(id)) && table->record().dropped_us() == 0) by_name[table->name()] = table;
  }
  json.Array("tables", by_name, [&](const auto& named) {
    const Table& table = *named.second;
    json.Object("table", table.name(), "owner", table.record().owner(), "tablets", view.TabletsOf(table.id()).size(),
                "unassigned", CountUnassignedOf(view, table.id()));
  });
}

void AddTablets(JsonWriter& json, const ServerStatus& status, const CatalogView& view, const Caller& reader) {
  using Shown = std::pair<std::string, const ServerStatus::Served*>;
  std::vector<Shown> shown;
  for (const ServerStatus::Served& tablet : status.tablets) {
    const auto table = TableOfTablet(view, tablet.id);
    if (MayRead(reader, table) && table->record().dropped_us() == 0) shown.emplace_back(table->name(), &tablet);
  }
  std::ranges::sort(shown, {}, [](const Shown& one) { return std::tie(one.first, one.second->range.start); });
  json.Array("hot_tablets", shown, [&](const Shown& one) {
    const auto& [table, tablet] = one;
    if (!tablet->load.is_hot) return;
    json.Object("table", table, "start", QuoteKey(tablet->range.start), "requests_per_second",
                std::llround(tablet->load.requests_per_second), "hot_row",
                tablet->load.hot_row ? QuoteKey(*tablet->load.hot_row) : std::string());
  });
  json.Array("tablets", shown, [&](const Shown& one) {
    const auto& [table, tablet] = one;
    json.Object("table", table, "id", tablet->id, "start", QuoteKey(tablet->range.start), "end", QuoteKey(tablet->range.end),
                "bytes", tablet->bytes, "requests_per_second", std::llround(tablet->load.requests_per_second));
  });
}

}  // namespace

std::string ToJson(const ServerStatus& status, const CatalogView& view, const Caller& reader) {
  return JsonObject([&](JsonWriter& json) {
    json.Add("service", "tabletserver", "id", status.id, "servers", view.servers().size());
    json.Array("server_addresses", view.servers(), [&](const auto& server) { json.Value(server.second.address()); });
    json.Add("open_tablets", status.tablets.size(), "unassigned_tablets", CountUnassigned(view));
    json.Add("problem", status.problem.message(), "maintenance_problem",
             ProblemText(status.maintenance_problem, reader.is_administrator));
    json.Array("failing_tablets", status.failing_tablets, [&](const auto& failing) {
      const bool is_shown = reader.is_administrator || MayRead(reader, TableOfTablet(view, failing.first));
      json.Object("id", failing.first, "problem", ProblemText(failing.second, is_shown));
    });
    AddTables(json, view, reader);
    AddTablets(json, status, view, reader);
  });
}

size_t CountUnassigned(const CatalogView& view) {
  size_t count = 0;
  for (const auto& [id, table] : view.tables()) count += table->record().is_deleted() ? 0 : CountUnassignedOf(view, id);
  return count;
}

}  // namespace tusk::tablets
