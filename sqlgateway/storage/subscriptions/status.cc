#include "sqlgateway/storage/subscriptions/status.h"

#include <boost/json.hpp>
#include <exception>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"

namespace tusk::sql::subscriptions {
namespace {

constexpr const char *kStatusFile = "/status", *kHoldFile = "/hold";
constexpr uint64_t kMaxRecordBytes = 64u << 20;
constexpr int kRecordReadAttempts = 3;

std::string TextMember(const boost::json::value& json, std::string_view key) { return std::string(json.at(key).as_string()); }

std::optional<int64_t> OptionalMember(const boost::json::value& json, std::string_view key) {
  const boost::json::value* const number = json.as_object().if_contains(key);
  return number == nullptr ? std::nullopt : std::optional(number->as_int64());
}

SubscriptionStatus StatusOfJson(const boost::json::value& json) {
  SubscriptionStatus status{.state = TextMember(json, "state"),
                            .error = TextMember(json, "error"),
                            .gateway = TextMember(json, "gateway"),
                            .pid = json.at("pid").as_int64(),
                            .position = TextMember(json, "position"),
                            .batches = json.at("batches").as_int64(),
                            .changes = json.at("changes").as_int64(),
                            .committed_ms = OptionalMember(json, "committed_ms"),
                            .lag_ms = OptionalMember(json, "lag_ms"),
                            .retained_log_bytes = OptionalMember(json, "retained_log_bytes"),
                            .hold_token = TextMember(json, "hold_token"),
                            .hold_state = TextMember(json, "hold_state"),
                            .renewed_ms = json.at("renewed_ms").as_int64()};
  for (const boost::json::value& table : json.at("tables").as_array()) {
    status.tables.push_back({TextMember(table, "source_schema"), TextMember(table, "source_name"), TextMember(table, "schema"),
                             TextMember(table, "name"), TextMember(table, "state"), TextMember(table, "error"),
                             TextMember(table, "warning"), table.at("copied_rows").as_int64()});
  }
  return status;
}

Hold HoldOfJson(const boost::json::value& json) {
  return {TextMember(json, "token"), TextMember(json, "position"), json.at("expires_ms").as_int64()};
}

// A record that cannot be understood counts as missing, so that the next one replaces it.
template <class Record>
Result<std::optional<Record>> ReadRecord(dfs::FileSystem& files, const std::string& path,
                                         Record (*of_json)(const boost::json::value&)) {
  Result<std::string> text = dfs::ReadWholeFile(files, path, kMaxRecordBytes);
  // The file may be replaced while it is read.
  for (int attempt = 1; !text.ok() && attempt < kRecordReadAttempts; ++attempt) {
    TUSK_ASSIGN(const bool exists, files.Exists(path));
    if (!exists) return std::optional<Record>();
    text = dfs::ReadWholeFile(files, path, kMaxRecordBytes);
  }
  if (!text.ok()) return text.status();
  try {
    // An error may quote input that is not UTF-8.
    boost::json::parse_options options;
    options.allow_invalid_utf8 = true;
    return std::optional(of_json(boost::json::parse(*text, {}, options)));
  } catch (const std::exception&) {
    return std::optional<Record>();
  }
}

Status WriteRecord(dfs::FileSystem& files, const std::string& path, const boost::json::object& json) {
  return dfs::WriteWholeFile(files, path + "." + std::to_string(SecureRandom64()), boost::json::serialize(json),
                             {.overwrite = true, .create_parents = false, .bytes_follow = true, .becomes = path});
}

}  // namespace

Result<std::optional<SubscriptionStatus>> ReadStatus(dfs::FileSystem& files, const std::string& directory) {
  return ReadRecord(files, directory + kStatusFile, StatusOfJson);
}

Status WriteStatus(dfs::FileSystem& files, const std::string& directory, const SubscriptionStatus& status) {
  boost::json::array tables;
  for (const TableStatus& table : status.tables) {
    tables.push_back(boost::json::object{{"source_schema", table.source_schema},
                                         {"source_name", table.source_name},
                                         {"schema", table.schema},
                                         {"name", table.name},
                                         {"state", table.state},
                                         {"error", table.error},
                                         {"warning", table.warning},
                                         {"copied_rows", table.copied_rows}});
  }
  boost::json::object json{{"state", status.state},           {"error", status.error},
                           {"gateway", status.gateway},       {"pid", status.pid},
                           {"position", status.position},     {"batches", status.batches},
                           {"changes", status.changes},       {"hold_token", status.hold_token},
                           {"hold_state", status.hold_state}, {"renewed_ms", status.renewed_ms}};
  json["tables"] = std::move(tables);
  if (status.committed_ms) json["committed_ms"] = *status.committed_ms;
  if (status.lag_ms) json["lag_ms"] = *status.lag_ms;
  if (status.retained_log_bytes) json["retained_log_bytes"] = *status.retained_log_bytes;
  return WriteRecord(files, directory + kStatusFile, json);
}

Result<std::optional<Hold>> ReadHold(dfs::FileSystem& files, const std::string& directory) {
  return ReadRecord(files, directory + kHoldFile, HoldOfJson);
}

Status WriteHold(dfs::FileSystem& files, const std::string& directory, const Hold& hold) {
  return WriteRecord(files, directory + kHoldFile,
                     {{"token", hold.token}, {"position", hold.position}, {"expires_ms", hold.expires_ms}});
}

Status RemoveHold(dfs::FileSystem& files, const std::string& directory) {
  const Status deleted = files.Delete(directory + kHoldFile, false, dfs::Trash::kSkip).status();
  return deleted.code() == Code::kNotFound ? OkStatus() : deleted;
}

}  // namespace tusk::sql::subscriptions
