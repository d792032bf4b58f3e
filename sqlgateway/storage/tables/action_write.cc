#include <boost/json.hpp>

#include "common/base/json_writer.h"
#include "common/base/version.h"
#include "sqlgateway/storage/tables/action.h"
#include "sqlgateway/storage/tables/action_count.h"
#include "sqlgateway/storage/tables/path_text.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::tables {

namespace {

// {"KIND":{ what `fill` adds }} and a line feed.
void AppendAction(std::string_view kind, std::string* lines, const std::function<void(JsonWriter&)>& fill) {
  JsonWriter json(lines, JsonKeys::kOnce, {"", ""});
  json.Object([&] { json.Object(kind, [&] { fill(json); }); });
  lines->push_back('\n');
}

std::string LoggedPath(const DataFile& file) { return file.logged_path.empty() ? EncodePath(file.path) : file.logged_path; }

void AddPartition(JsonWriter& json, const DataFile& file) {
  json.Object("partitionValues", [&] {
    for (const auto& [column, value] : file.partition) {
      if (value) {
        json.Add(column, *value);
      } else {
        json.Add(column, kJsonNull);
      }
    }
  });
}

}  // namespace

void AppendLine(const Addition& addition, std::string* lines) {
  const DataFile& file = addition.file;
  AppendAction("add", lines, [&](JsonWriter& json) {
    json.Add("path", LoggedPath(file));
    AddPartition(json, file);
    json.Add("size", file.size, "modificationTime", file.modified_ms, "dataChange", addition.data_change);
    if (!file.stats.empty()) json.Add("stats", file.stats);
    if (!file.deletion_vector.empty()) json.Add("deletionVector", RawJson{file.deletion_vector});
  });
}

void AppendLine(const Removal& removal, std::string* lines) {
  const DataFile& file = removal.file;
  AppendAction("remove", lines, [&](JsonWriter& json) {
    json.Add("path", LoggedPath(file), "deletionTimestamp", removal.deleted_ms, "dataChange", removal.data_change);
    json.Add("extendedFileMetadata", true);
    AddPartition(json, file);
    json.Add("size", file.size);
    if (!file.deletion_vector.empty()) json.Add("deletionVector", RawJson{file.deletion_vector});
  });
}

void AppendLine(const ChangeFile& change, std::string* lines) {
  AppendAction("cdc", lines, [&](JsonWriter& json) {
    json.Add("path", LoggedPath(change.file));
    AddPartition(json, change.file);
    json.Add("size", change.file.size, "dataChange", false);
  });
}

void AppendLine(const Metadata& metadata, std::string* lines) {
  AppendAction("metaData", lines, [&](JsonWriter& json) {
    json.Add("id", metadata.id);
    json.AddUnlessEmpty("name", metadata.name, "description", metadata.description);
    json.Object("format", [&] {
      json.Add("provider", "parquet");
      json.Object("options", [] {});
    });
    json.Add("schemaString", SchemaText(metadata.fields));
    json.Array("partitionColumns", metadata.partition_columns);
    json.Object("configuration", [&] {
      for (const auto& [key, value] : metadata.configuration) json.Add(key, value);
    });
    json.Add("createdTime", metadata.created_ms);
  });
}

void AppendLine(const Protocol& protocol, std::string* lines) {
  AppendAction("protocol", lines, [&](JsonWriter& json) {
    json.Add("minReaderVersion", protocol.reader, "minWriterVersion", protocol.writer);
    // The protocol wants them with these versions, and not with others.
    if (protocol.reader >= 3) json.Array("readerFeatures", protocol.reader_features);
    if (protocol.writer >= 7) json.Array("writerFeatures", protocol.writer_features);
  });
}

void AppendLine(const Transaction& transaction, std::string* lines) {
  AppendAction("txn", lines, [&](JsonWriter& json) {
    json.Add("appId", transaction.application, "version", transaction.version);
    if (transaction.updated_ms) json.Add("lastUpdated", *transaction.updated_ms);
  });
}

void AppendLine(const CommitInfo& info, std::string* lines) { AppendCountingLine(info, 0, lines); }

void AppendCountingLine(const CommitInfo& info, size_t following_actions, std::string* lines) {
  AppendAction("commitInfo", lines, [&](JsonWriter& json) {
    if (info.in_commit_ms) json.Add("inCommitTimestamp", *info.in_commit_ms);
    json.Add("timestamp", info.time_ms, "operation", info.operation);
    json.Object("operationParameters", [&] { json.AddUnlessEmpty("statement", info.statement, "tuskSources", info.sources); });
    json.AddUnlessEmpty("userName", info.user, "txnId", info.id, "tuskUsedTables", info.used_tables);
    json.Add("engineInfo", "Tusk/" + std::string(Version()));
    // ActionCountOf expects it last.
    if (following_actions > 0) json.Add(kActionCountMember, following_actions);
  });
}

std::string DeletionVectorId(std::string_view deletion_vector) {
  if (deletion_vector.empty()) return "";
  boost::json::error_code error;
  const boost::json::value value = boost::json::parse(deletion_vector, error);
  if (error || !value.is_object()) return std::string(deletion_vector);
  std::string id;
  for (const std::string_view key : {"storageType", "pathOrInlineDv", "offset"}) {
    const boost::json::value* part = value.get_object().if_contains(key);
    if (part != nullptr && !part->is_null()) id += boost::json::serialize(*part) + "@";
  }
  return id;
}

}  // namespace tusk::sql::tables
