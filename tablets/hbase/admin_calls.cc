#include <algorithm>
#include <charconv>

#include "common/base/try.h"
#include "common/net/endpoint.h"
#include "tablets/hbase/calls.h"
#include "tablets/hbase/families.h"
#include "tablets/hbase/names.h"

namespace tusk::tablets::hbase {
namespace {

int64_t RegionId(const TabletLocation& tablet) {
  uint64_t id = 0;
  std::from_chars(tablet.id.data(), tablet.id.data() + tablet.id.size(), id, 16);
  return static_cast<int64_t>(id & INT64_MAX);
}

std::string RegionName(const Table& table, const TabletLocation& tablet) {
  return table.name() + "," + tablet.range.start + "," + std::to_string(RegionId(tablet)) + "." + tablet.id + ".";
}

ThriftValue DescribeRegion(const Table& table, const TabletLocation& tablet) {
  const Result<net::Endpoint> server = net::ParseEndpoint(tablet.address);
  ThriftValue region = ThriftValue::Struct();
  region.Set(1, ThriftValue::Binary(tablet.range.start));
  region.Set(2, ThriftValue::Binary(tablet.range.end));
  region.Set(3, ThriftValue::Number(ThriftType::kI64, RegionId(tablet)));
  region.Set(4, ThriftValue::Binary(RegionName(table, tablet)));
  region.Set(5, ThriftValue::Number(ThriftType::kByte, 1));
  region.Set(6, ThriftValue::Binary(server.ok() ? server->host : ""));
  region.Set(7, ThriftValue::Number(ThriftType::kI32, server.ok() ? server->port : 0));
  return region;
}

Result<ThriftValue> CompactTableOrRegion(Session& session, const std::string& name, bool is_major) {
  TUSK_ASSIGN(const auto table, session.FindEnabledTable(name.substr(0, name.find(','))));
  KeyRange rows;
  if (name.find(',') != std::string::npos) {
    TUSK_ASSIGN(const std::vector<TabletLocation> tablets, session.tables.Locate(*table));
    const auto named = std::ranges::find(tablets, name, [&](const TabletLocation& tablet) { return RegionName(*table, tablet); });
    if (named == tablets.end()) return NotFound("there is no region " + QuoteKey(name) + "; getTableRegions lists them");
    rows = named->range;
  }
  TUSK_TRY(session.router.Compact(*table, rows, is_major, session.is_cancelled));
  return ThriftValue();
}

Status CheckDisabled(const Table& table) {
  if (table.record().is_disabled()) return OkStatus();
  return FailedPrecondition("TableNotDisabledException: table " + table.name() + " is enabled; disable it first");
}

Status CheckNewTableName(Session& session, const TableNameParts& name) {
  // HBase reserves this name, but the release 0.2.0 took it.
  if (name.space != kDefaultNamespace || name.qualifier != "zookeeper") TUSK_TRY(name.Check());
  if (name.space == kDefaultNamespace) return OkStatus();
  if (name.space == kSystemNamespace) return {Code::kUnimplemented, "a table in the namespace hbase is not supported"};
  TUSK_ASSIGN(const bool exists, session.tables.HasNamespace(name.space));
  if (exists) return OkStatus();
  return NotFound("NamespaceNotFoundException: the namespace " + name.space +
                  " does not exist; create it with HBase's Java client");
}

}  // namespace

Result<ThriftValue> CreateTable(Session& session, const ThriftValue& arguments) {
  TUSK_ASSIGN(const admin::Table definition, ToTableDefinition(arguments["columnFamilies"]));
  const std::string& name = arguments["tableName"].bytes;
  TUSK_TRY(CheckNewTableName(session, TableNameParts::Of(name)));
  TUSK_TRY(session.tables.Create(WithoutDefaultNamespace(name), definition, {}));
  return ThriftValue();
}

Result<ThriftValue> DeleteTable(Session& session, const ThriftValue& arguments) {
  TUSK_ASSIGN(const auto table, session.FindTable(arguments["tableName"].bytes));
  TUSK_TRY(CheckDisabled(*table));
  TUSK_TRY(session.tables.Delete(*table));
  return ThriftValue();
}

Result<ThriftValue> EnableTable(Session& session, const ThriftValue& arguments) {
  TUSK_ASSIGN(const auto table, session.FindTable(arguments["tableName"].bytes));
  TUSK_TRY(CheckDisabled(*table));
  TUSK_TRY(session.tables.SetDisabled(*table, false));
  return ThriftValue();
}

Result<ThriftValue> DisableTable(Session& session, const ThriftValue& arguments) {
  TUSK_ASSIGN(const auto table, session.FindEnabledTable(arguments["tableName"].bytes));
  TUSK_TRY(session.tables.SetDisabled(*table, true));
  return ThriftValue();
}

Result<ThriftValue> IsTableEnabled(Session& session, const ThriftValue& arguments) {
  TUSK_ASSIGN(const auto table, session.FindTable(arguments["tableName"].bytes));
  return ThriftValue::Number(ThriftType::kBool, table->record().is_disabled() ? 0 : 1);
}

Result<ThriftValue> GetTableNames(Session& session, const ThriftValue&) {
  TUSK_ASSIGN(const auto tables, session.tables.List());
  ThriftValue names = ThriftValue::List(ThriftType::kBinary);
  for (const std::shared_ptr<const Table>& table : tables) names.parts.push_back(ThriftValue::Binary(table->name()));
  return names;
}

Result<ThriftValue> GetColumnDescriptors(Session& session, const ThriftValue& arguments) {
  TUSK_ASSIGN(const auto table, session.FindTable(arguments["tableName"].bytes));
  return DescribeFamilies(*table);
}

Result<ThriftValue> GetTableRegions(Session& session, const ThriftValue& arguments) {
  ThriftValue regions = ThriftValue::List(ThriftType::kStruct);
  const auto table = session.FindTable(arguments["tableName"].bytes);
  // This is what HBase documents for a table that does not exist.
  if (table.status().code() == Code::kNotFound) return regions;
  TUSK_TRY(table.status());
  TUSK_ASSIGN(const std::vector<TabletLocation> tablets, session.tables.Locate(**table));
  for (const TabletLocation& tablet : tablets) regions.parts.push_back(DescribeRegion(**table, tablet));
  return regions;
}

Result<ThriftValue> Compact(Session& session, const ThriftValue& arguments) {
  return CompactTableOrRegion(session, arguments["tableName"].bytes, false);
}

Result<ThriftValue> MajorCompact(Session& session, const ThriftValue& arguments) {
  return CompactTableOrRegion(session, arguments["tableName"].bytes, true);
}

}  // namespace tusk::tablets::hbase
