// Lists and finds the partitions of external tables for the metastore's clients.
#include <algorithm>
#include <map>
#include <set>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "sqlgateway/language/hive/partition_value.h"
#include "sqlgateway/language/metastore/partition_filter.h"
#include "sqlgateway/server/worker/metastore/operations.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::worker::served {
namespace {

using KeyCondition = std::function<bool(const PartitionKey&)>;

// Returns the partitions that are dropped or stored elsewhere, as files/hive_table.h describes them.
std::map<std::string_view, std::string_view> MovedPartitions(const HiveTable& table) {
  std::map<std::string_view, std::string_view> moved;
  for (const auto& [name, value] : table.relation.definition->options) {
    if (name.starts_with(files::kHivePartitionPrefix))
      moved.emplace(std::string_view(name).substr(files::kHivePartitionPrefix.size()), value);
  }
  return moved;
}

PartitionValues ValuesInName(std::string_view name) {
  PartitionValues values;
  for (const std::string_view directory : text::Split(name, '/'))
    values.push_back(hive::PartitionValueOf(directory).value_or(std::string(hive::kDefaultPartition)));
  return values;
}

Result<KeyCondition> BindComparison(const HiveTable& table, const metastore::Filter& filter) {
  const auto columns = table.partition_columns();
  const auto index =
      static_cast<size_t>(std::ranges::find(columns, text::ToLower(filter.key), &hive::Column::name) - columns.begin());
  if (index == columns.size())
    return Refuse(sqlstate::kUndefinedColumn, "the filter names " + filter.key + ", which is not a partition column");
  const hive::Type& type = columns[index].type;
  if (filter.operation == "like" && type.IsText())
    return KeyCondition([index, &filter](const PartitionKey& key) {
      return metastore::MatchesLike(key[index].value_or(std::string(hive::kDefaultPartition)), filter.value);
    });
  const bool is_default = filter.value == hive::kDefaultPartition;
  const std::optional<std::string> wanted = is_default ? std::nullopt : hive::CanonicalPartitionText(type, filter.value);
  if (filter.operation == "like" || (type.IsText() && !filter.is_quoted) || (!wanted && !is_default))
    return Refuse(sqlstate::kDatatypeMismatch,
                  "the filter cannot compare " + filter.key + " of type " + hive::HiveName(type) + " with " + filter.value);
  return KeyCondition([index, wanted, &type, &filter](const PartitionKey& key) {
    return hive::PartitionValueMatches(type, key[index], filter.operation, wanted);
  });
}

// The result refers to both arguments.
Result<KeyCondition> BindFilter(const HiveTable& table, const metastore::Filter& filter) {
  if (!filter.key.empty()) return BindComparison(table, filter);
  std::vector<KeyCondition> parts;
  for (const metastore::Filter& part : filter.parts) {
    TUSK_ASSIGN(parts.emplace_back(), BindFilter(table, part));
  }
  return KeyCondition([parts = std::move(parts), needs_all = filter.operation == "and"](const PartitionKey& key) {
    const auto holds = [&key](const KeyCondition& part) { return part(key); };
    return needs_all ? std::ranges::all_of(parts, holds) : std::ranges::any_of(parts, holds);
  });
}

// Adds comparisons that all matching partitions meet, so that other directories need not be listed.
void AddNecessaryComparisons(const HiveTable& table, const metastore::Filter& filter, hive::PartitionSpec* spec) {
  constexpr size_t kMaxComparisons = 16;
  if (filter.operation == "and") {
    for (const metastore::Filter& part : filter.parts) AddNecessaryComparisons(table, part, spec);
  }
  if (filter.key.empty() || filter.operation == "like" || spec->size() == kMaxComparisons) return;
  spec->push_back({text::ToLower(filter.key), filter.value, filter.operation});
  if (!PartitionFilter::Of(table, *spec).ok()) spec->pop_back();
}

Status SplitPartition(const std::string& one, const std::string& other) {
  return Refuse(sqlstate::kNotSupported, "one partition is in both " + one + " and " + other,
                "Move its files into one directory.");
}

// In Hive, month=01 and month=1 are two partitions. Spark drops the first after it has replaced it by the second.
bool IsSpelledAs(const ServedPartition& partition, const PartitionValues& values) {
  const auto fits = [](const std::string& wanted, const std::string& own) { return wanted.empty() || wanted == own; };
  return partition.is_elsewhere || std::ranges::mismatch(values, partition.values, fits).in1 == values.end();
}

// Spark keeps the letter case of a partition column in the names of its directories.
std::string LikelyDirectory(const HiveTable& table, const PartitionValues& values) {
  std::string directory;
  for (size_t i = 0; i < values.size(); ++i) {
    const std::string& column = table.partition_columns()[i].name;
    const std::string in_spark = hive::PropertyOr(table.properties, "spark.sql.sources.schema.partCol." + std::to_string(i), "");
    const bool keeps_case = text::EqualsIgnoreCase(in_spark, column) && !hive::ProviderOf(table.properties).empty();
    directory.append(i == 0 ? "" : "/")
        .append(keeps_case ? in_spark : column)
        .append(hive::PartitionDirectory(column, values[i]), column.size());
  }
  return directory;
}

Result<ServedPartitions> ListMatching(Work& work, const HiveTable& table, const metastore::Filter& necessary,
                                      const KeyCondition& matches) {
  hive::PartitionSpec spec;
  AddNecessaryComparisons(table, necessary, &spec);
  TUSK_ASSIGN(const PartitionFilter filter, PartitionFilter::Of(table, spec));
  TUSK_ASSIGN(const ExternalPartitions all, ExternalPartitions::List(work, table, filter));
  const auto moved = MovedPartitions(table);
  ServedPartitions listed;
  for (const auto& [key, partition] : all.all()) {
    if (!partition.exists || !matches(key)) continue;
    const size_t first = listed.size();
    if (!partition.location.empty()) listed.push_back({ValuesInName(PartitionName(table, key)), partition.location, true});
    for (const std::string& directory : partition.directories) {
      if (!moved.contains(directory)) listed.push_back({ValuesInName(directory), table.location() + "/" + directory});
    }
    for (size_t i = first + 1; i < listed.size(); ++i) {
      const auto twin = std::ranges::find(std::span(listed).subspan(first), listed[i].values, &ServedPartition::values);
      if (&*twin != &listed[i]) return SplitPartition(twin->path, listed[i].path);
    }
  }
  return listed;
}

metastore::Filter FilterOfValues(const HiveTable& table, const PartitionValues& values) {
  metastore::Filter filter;
  for (size_t i = 0; i < values.size(); ++i) {
    if (!values[i].empty()) filter.parts.push_back({"=", {}, table.partition_columns()[i].name, values[i], true});
  }
  return filter;
}

// Finds those without a path under other spellings of their directories.
Status FindByListing(Work& work, const HiveTable& table, ServedPartitions* partitions) {
  std::multimap<PartitionKey, ServedPartition*> missing;
  for (ServedPartition& partition : *partitions) {
    if (partition.path.empty()) missing.emplace(KeyOfValues(table, partition.values), &partition);
  }
  if (missing.empty()) return OkStatus();
  const metastore::Filter necessary =
      FilterOfValues(table, missing.size() == 1 ? missing.begin()->second->values : PartitionValues());
  TUSK_ASSIGN(const ServedPartitions found,
              ListMatching(work, table, necessary, [&missing](const PartitionKey& key) { return missing.contains(key); }));
  for (const ServedPartition& partition : found) {
    for (auto [entry, end] = missing.equal_range(KeyOfValues(table, partition.values)); entry != end; ++entry) {
      if (IsSpelledAs(partition, entry->second->values)) entry->second->path = partition.path;
    }
  }
  return OkStatus();
}

Status WrongNumberOfValues(const ServedTable& served) {
  return Refuse(sqlstate::kInvalidParameter, "the partition does not fit the " + std::to_string(served.table.partition_count) +
                                                 " partition columns of " + served.shown.name);
}

}  // namespace

PartitionKey KeyOfValues(const HiveTable& table, const PartitionValues& values) {
  PartitionKey key;
  for (size_t i = 0; i < values.size(); ++i) key.push_back(PartitionKeyPart(table.partition_columns()[i], values[i]));
  return key;
}

Result<std::vector<PartitionValues>> NamedValues(const ServedTable& served, const Request& request) {
  if (!request.has_names) {
    if (request.values.empty() || request.values.size() != served.table.partition_count) return WrongNumberOfValues(served);
    return std::vector<PartitionValues>{request.values};
  }
  const auto is_of = [](const hive::Column& column, std::string_view directory) {
    return files::IsPartitionDirectoryOf(column.name, directory);
  };
  std::vector<PartitionValues> all;
  for (const std::string& name : std::set(request.names.begin(), request.names.end())) {
    if (!std::ranges::equal(served.table.partition_columns(), text::Split(name, '/'), is_of)) return WrongNumberOfValues(served);
    all.push_back(ValuesInName(name));
  }
  return all;
}

Result<ServedPartitions> ListPartitions(Work& work, const ServedTable& served, const Request& request) {
  if (request.values.size() > served.table.partition_count) return WrongNumberOfValues(served);
  metastore::Filter filter = FilterOfValues(served.table, request.values);
  TUSK_ASSIGN(filter.parts.emplace_back(), metastore::ParseFilter(request.text));
  TUSK_ASSIGN(const KeyCondition matches, BindFilter(served.table, filter));
  if (served.table.partition_count == 0) return ServedPartitions();
  TUSK_ASSIGN(ServedPartitions listed, ListMatching(work, served.table, filter, matches));
  std::erase_if(listed, [&request](const ServedPartition& one) { return !IsSpelledAs(one, request.values); });
  listed.resize(std::min(listed.size(), request.limit));
  return listed;
}

// Clients ask for a large table in small batches, so listing it for each would take quadratic time.
Result<ServedPartitions> FindPartitions(Work& work, const ServedTable& served, const std::vector<PartitionValues>& wanted) {
  constexpr size_t kMaxSingleLookups = 2000;
  ServedPartitions found;
  if (wanted.empty()) return found;
  const auto moved = MovedPartitions(served.table);
  for (const PartitionValues& values : wanted) {
    ServedPartition& partition = found.emplace_back(ServedPartition{values});
    const std::string name = LikelyDirectory(served.table, values), path = served.table.location() + "/" + name;
    if (const auto elsewhere = moved.find(name); elsewhere != moved.end()) {
      partition.path = elsewhere->second;
    } else if (wanted.size() <= kMaxSingleLookups) {
      const Result<dfs::FileStatus> status = work.catalog.files().Stat(path);
      if (status.status().code() != Code::kNotFound) TUSK_TRY(status.status());
      if (status.ok() && status->is_directory) partition.path = path;
    }
  }
  TUSK_TRY(FindByListing(work, served.table, &found));
  return found;
}

Status CheckHaveOneSpelling(Work& work, const ServedTable& served, const ServedPartitions& partitions) {
  std::map<PartitionKey, const ServedPartition*> by_key;
  for (const ServedPartition& partition : partitions) {
    const auto [entry, is_new] = by_key.emplace(KeyOfValues(served.table, partition.values), &partition);
    if (!is_new) return SplitPartition(entry->second->path, partition.path);
  }
  const metastore::Filter necessary =
      FilterOfValues(served.table, partitions.size() == 1 ? partitions[0].values : PartitionValues());
  TUSK_ASSIGN(const ServedPartitions found,
              ListMatching(work, served.table, necessary, [&by_key](const PartitionKey& key) { return by_key.contains(key); }));
  for (const ServedPartition& other : found) {
    const ServedPartition& named = *by_key.at(KeyOfValues(served.table, other.values));
    if (!IsSpelledAs(other, named.values) && other.path != named.path) return SplitPartition(named.path, other.path);
  }
  return OkStatus();
}

Status RequireAllExist(const ServedTable& served, const ServedPartitions& partitions) {
  const auto missing = std::ranges::find(partitions, "", &ServedPartition::path);
  if (missing == partitions.end()) return OkStatus();
  return Refuse(sqlstate::kUndefinedObject,
                "the partition " + metastore::PartitionNameOf(served.shown, missing->values) + " does not exist");
}

Result<ThriftValue> DescribePartitions(Work& work, const ServedTable& served, const ServedPartitions& partitions) {
  metastore::Partition shown{{}, served.shown.database, served.shown.name, served.shown.storage};
  ThriftValue list = ThriftValue::List(ThriftType::kStruct);
  size_t bytes = 0;
  for (const ServedPartition& partition : partitions) {
    if (partition.path.empty()) continue;
    shown.values = partition.values;
    shown.storage.location = UriOfPath(work, partition.path);
    list.parts.push_back(thrift::Preencoded(metastore::ToThrift(shown)));
    bytes += list.parts.back().bytes.size();
    if (bytes > thrift::kMaxMessageBytes)
      return Refuse("54000", "the " + std::to_string(partitions.size()) + " partitions do not fit into a reply of 256 MiB",
                    "Use a filter, or get them by their names.");
  }
  return list;
}

}  // namespace tusk::sql::worker::served
