#include "ingest/databases/capture/subscription_state.h"

#include <boost/json.hpp>
#include <exception>

#include <algorithm>
#include "common/base/try.h"
#include "dfs/protocol/path.h"

namespace tusk::databases::capture {
namespace {

constexpr std::string_view kStatePrefix = "state-", kUnusedPrefix = "unused-";
// The first commit gives a file this name, so that there can be only one first commit.
constexpr std::string_view kStartedFile = "started";
constexpr uint64_t kMaxStateBytes = 1ull << 30;
constexpr int64_t kStateFormat = 1;

std::string StringAt(const boost::json::value& json, std::string_view key) { return std::string(json.at(key).as_string()); }

boost::json::object JsonOfColumn(const SourceColumn& column) {
  boost::json::object json{{"name", column.name}, {"type", column.type}, {"id", column.id}};
  if (column.enum_type.name.empty()) return json;
  json["enum_schema"] = column.enum_type.schema;
  json["enum_name"] = column.enum_type.name;
  json["labels"] = boost::json::array(column.labels.begin(), column.labels.end());
  return json;
}

SourceColumn ColumnOfJson(const boost::json::value& json) {
  SourceColumn column{StringAt(json, "name"), StringAt(json, "type"), json.at("id").as_int64()};
  if (!json.as_object().contains("enum_name") || StringAt(json, "enum_name").empty()) return column;
  column.enum_type = {StringAt(json, "enum_schema"), StringAt(json, "enum_name")};
  for (const boost::json::value& label : json.at("labels").as_array()) column.labels.emplace_back(label.as_string());
  return column;
}

boost::json::object JsonOfTable(const TableState& state) {
  boost::json::array columns;
  for (const SourceColumn& column : state.table.columns) columns.push_back(JsonOfColumn(column));
  return {{"schema", state.table.name.schema},
          {"name", state.table.name.name},
          {"columns", std::move(columns)},
          {"key", boost::json::array(state.table.key.begin(), state.table.key.end())},
          {"revision", state.revision},
          {"text_columns", boost::json::array(state.text_columns.begin(), state.text_columns.end())},
          {"error", state.error},
          {"archive_of", state.archive_of},
          {"identity", state.identity},
          {"source_names", boost::json::array(state.source_names.begin(), state.source_names.end())},
          {"complete_until_us", state.complete_until_us},
          {"has_lost_log", state.has_lost_log},
          {"acknowledged_error", state.acknowledged_error},
          {"has_history_gaps", state.has_history_gaps},
          {"copied_rows", state.copied_rows}};
}

TableState TableOfJson(const boost::json::value& json) {
  TableState state{.table = {.name = {StringAt(json, "schema"), StringAt(json, "name")}},
                   .revision = StringAt(json, "revision"),
                   .error = StringAt(json, "error"),
                   .copied_rows = json.at("copied_rows").as_int64()};
  if (json.as_object().contains("archive_of")) state.archive_of = StringAt(json, "archive_of");
  if (json.as_object().contains("identity")) state.identity = StringAt(json, "identity");
  for (const boost::json::value& column : json.at("columns").as_array()) state.table.columns.push_back(ColumnOfJson(column));
  for (const boost::json::value& column : json.at("key").as_array()) {
    state.table.key.push_back(static_cast<size_t>(column.as_int64()));
    if (state.table.key.back() >= state.table.columns.size()) throw std::out_of_range("a key has an unknown column");
  }
  for (const boost::json::value& column : json.at("text_columns").as_array()) state.text_columns.emplace(column.as_string());
  if (json.as_object().contains("complete_until_us")) {
    state.complete_until_us = json.at("complete_until_us").as_int64();
    state.has_lost_log = json.at("has_lost_log").as_bool();
    state.acknowledged_error = StringAt(json, "acknowledged_error");
    state.has_history_gaps = json.at("has_history_gaps").as_bool();
  }
  if (json.as_object().contains("source_names")) {
    for (const boost::json::value& name : json.at("source_names").as_array()) state.source_names.emplace_back(name.as_string());
  }
  return state;
}

}  // namespace

std::string EncodeState(const SubscriptionState& state) {
  boost::json::array tables;
  for (const auto& [name, table] : state.tables) tables.push_back(JsonOfTable(table));
  return boost::json::serialize(boost::json::object{{"format", kStateFormat},
                                                    {"batches", state.batches},
                                                    {"position", state.position},
                                                    {"refreshes", state.refreshes},
                                                    {"time_us", state.time_us},
                                                    {"changes", state.changes},
                                                    {"tables", std::move(tables)}});
}

Result<SubscriptionState> DecodeState(const std::string& text) {
  try {
    // An error may quote input that is not UTF-8.
    boost::json::parse_options options;
    options.allow_invalid_utf8 = true;
    const boost::json::value json = boost::json::parse(text, {}, options);
    if (json.at("format").as_int64() != kStateFormat) return Corruption("a later release has written the subscription's state");
    SubscriptionState state{.batches = json.at("batches").as_int64(),
                            .position = StringAt(json, "position"),
                            .refreshes = json.at("refreshes").as_int64(),
                            .time_us = json.at("time_us").as_int64(),
                            .changes = json.at("changes").as_int64()};
    for (const boost::json::value& entry : json.at("tables").as_array()) {
      const TableState table = TableOfJson(entry);
      state.tables[table.table.name] = table;
    }
    return state;
  } catch (const std::exception& error) {
    return Corruption(std::string("cannot read the subscription's state: ") + error.what());
  }
}

Result<SubscriptionState> LoadState(dfs::FileSystem& files, const std::string& directory) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, files.List(directory));
  bool has_started = false;
  for (const dfs::FileStatus& entry : entries) {
    has_started |= dfs::PathName(entry.path) == kStartedFile;
    if (!dfs::PathName(entry.path).starts_with(kStatePrefix)) continue;
    TUSK_ASSIGN(const std::string text, dfs::ReadWholeFile(files, entry.path, kMaxStateBytes));
    return DecodeState(text);
  }
  if (has_started) return Corruption("the state in " + directory + " is missing; drop the subscription and create it again");
  return SubscriptionState();
}

Result<std::vector<dfs::RenameStep>> StageState(dfs::FileSystem& files, const std::string& directory,
                                                const SubscriptionState& next, const std::string& id) {
  const std::string state = directory + "/" + std::string(kStatePrefix),
                    unused = directory + "/" + std::string(kUnusedPrefix) + id;
  const dfs::CreateOptions options{.create_parents = false, .bytes_follow = true, .durable = true};
  TUSK_TRY(dfs::WriteWholeFile(files, unused + "-new", EncodeState(next), options));
  dfs::RenameStep fence{state + std::to_string(next.batches - 1), unused + "-old"};
  if (next.batches == 1) {
    fence = {unused + "-first", directory + "/" + std::string(kStartedFile)};
    TUSK_TRY(dfs::WriteWholeFile(files, fence.from, "", options));
  }
  return std::vector<dfs::RenameStep>{fence, {unused + "-new", state + std::to_string(next.batches)}};
}

Status DeleteUnusedStates(dfs::FileSystem& files, const std::string& directory, std::optional<int64_t> kept_since_ms) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, files.List(directory));
  int64_t first_kept_ms = 0;
  for (const dfs::FileStatus& entry : entries) {
    const bool is_state = entry.path.ends_with("-old") || dfs::PathName(entry.path).starts_with(kStatePrefix);
    if (is_state && entry.modified_ms < kept_since_ms) first_kept_ms = std::max(first_kept_ms, entry.modified_ms);
  }
  for (const dfs::FileStatus& entry : entries) {
    const bool is_kept = kept_since_ms && entry.path.ends_with("-old") && entry.modified_ms >= first_kept_ms;
    if (dfs::PathName(entry.path).starts_with(kUnusedPrefix) && !is_kept)
      TUSK_TRY(files.Delete(entry.path, false, dfs::Trash::kSkip).status());
  }
  return OkStatus();
}

}  // namespace tusk::databases::capture
