#include "sqlgateway/execution/warehouse/transactions/commit_origin.h"

#include <algorithm>
#include <set>
#include <utility>

#include <boost/json.hpp>

#include "common/text/hex.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/storage/tables/uuid.h"

namespace tusk::sql::warehouse {
namespace {

constexpr size_t kMaxRecordedSources = 100, kMaxRecordedStatementBytes = 16 << 10;
constexpr std::string_view kOperationsWithSources[] = {"WRITE", "CREATE TABLE AS SELECT", "MERGE", "UPDATE"};
// A temporary table is gone when somebody asks, so it keeps its sources in this property and passes them on to its readers.
constexpr char kSourcesProperty[] = "tusk.sources";

void AppendStatementOnce(const std::string& statement, std::string* statements) {
  const std::string separator = ";\n", omission = separator + "...";
  if (statements->empty()) {
    *statements = statement;
  } else if (!statements->ends_with(omission) &&
             (separator + *statements + separator).find(separator + statement + separator) == std::string::npos) {
    *statements += statements->size() + statement.size() > kMaxRecordedStatementBytes ? omission : separator + statement;
  }
}

TableSources SourcesOfTemporary(const tables::Metadata& metadata) {
  const auto found = metadata.configuration.find(kSourcesProperty);
  return found == metadata.configuration.end() ? TableSources() : DecodeSources(found->second);
}

// A partitioned table stands for its partitions, and is no source of them.
TableSources SourcesOfStatement(Context& context, const TableChange& target) {
  TableSources sources;
  std::set<dialect::Name> partitions;
  for (const auto& [name, folder] : context.names.read_relations()) {
    if (folder == target.folder) continue;
    const auto seen = context.names.seen().find(folder);
    if (seen == context.names.seen().end()) {
      if (name.schema != catalog::kTemporary) sources.emplace(name, "");
      continue;
    }
    const tables::Metadata& metadata = seen->second->metadata;
    bool contains_target = false;
    for (const AttachedPartition& partition : AttachedPartitionsOf(metadata)) {
      partitions.insert(partition.table);
      contains_target |= partition.table == dialect::Name{target.schema, target.name};
    }
    if (name.schema == catalog::kTemporary) {
      sources.merge(SourcesOfTemporary(metadata));
    } else if (!contains_target) {
      TableChange* const own = context.transaction.Find(folder);
      sources[name] = own != nullptr && own->base < 0 ? IdOfNewTable(own) : metadata.id;
    }
  }
  std::erase_if(sources, [&partitions](const auto& source) { return partitions.contains(source.first); });
  return sources;
}

std::string JoinedSources(TableSources newer, TableSources older) {
  newer.merge(older);
  while (newer.size() > kMaxRecordedSources) newer.erase(std::prev(newer.end()));
  return EncodeSources(newer);
}

void KeepSourcesInTemporary(TableSources sources, const tables::Metadata& committed, TableChange* change) {
  const TableSources before = SourcesOfTemporary(change->metadata ? *change->metadata : committed);
  std::string joined = JoinedSources(std::move(sources), before);
  if (joined == EncodeSources(before)) return;
  if (!change->metadata) change->metadata = committed;
  change->metadata->configuration[kSourcesProperty] = std::move(joined);
}

}  // namespace

std::string EncodeSources(const TableSources& sources) {
  boost::json::array list;
  for (const auto& [name, id] : sources)
    list.push_back(boost::json::object{{"schema", name.schema}, {"name", name.name}, {"id", id}});
  return boost::json::serialize(list);
}

TableSources DecodeSources(std::string_view json) {
  TableSources sources;
  boost::json::error_code ignored;
  const boost::json::value list = boost::json::parse(json, ignored);
  if (!list.is_array()) return sources;
  for (const boost::json::value& source : list.get_array()) {
    const auto member = [&source](const char* key) {
      const boost::json::value* const value = source.is_object() ? source.get_object().if_contains(key) : nullptr;
      return value != nullptr && value->is_string() ? std::string(value->get_string()) : std::string();
    };
    if (!member("name").empty() && sources.size() < kMaxRecordedSources)
      sources[{member("schema"), member("name")}] = member("id");
  }
  return sources;
}

const std::string& IdOfNewTable(TableChange* table) {
  std::string& id = table->metadata.value().id;
  if (id.empty()) id = text::UuidText(tables::RandomUuid());
  return id;
}

void RecordOrigin(Context& context, const tables::Metadata& metadata, TableChange* change) {
  // A COMMIT compacts the files of its transaction, and that is no statement of the user.
  if (!context.statement_for_log || change->operation == "OPTIMIZE") return;
  AppendStatementOnce(context.statement_for_log(), &change->statement);
  if (std::ranges::count(kOperationsWithSources, change->operation) == 0) return;
  TableSources sources = SourcesOfStatement(context, *change);
  if (sources.empty()) return;
  if (change->schema == catalog::kTemporary) return KeepSourcesInTemporary(std::move(sources), metadata, change);
  change->sources = JoinedSources(std::move(sources), DecodeSources(change->sources));
}

}  // namespace tusk::sql::warehouse
