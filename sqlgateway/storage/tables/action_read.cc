#include <boost/json.hpp>
#include <charconv>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/storage/tables/action.h"
#include "sqlgateway/storage/tables/action_count.h"
#include "sqlgateway/storage/tables/path_text.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::tables {

namespace json = boost::json;

namespace {

// A member that may be missing or null, which is the same to the protocol.
const json::value* Member(const json::object& object, std::string_view key) {
  const json::value* value = object.if_contains(key);
  return value == nullptr || value->is_null() ? nullptr : value;
}

Status WrongMember(std::string_view key, std::string_view wanted) {
  return Corruption("\"" + std::string(key) + "\" is not " + std::string(wanted));
}

Status ReadMember(const json::object& object, std::string_view key, std::string* text) {
  const json::value* value = Member(object, key);
  if (value == nullptr) return OkStatus();
  if (!value->is_string()) return WrongMember(key, "a text");
  text->assign(value->get_string().data(), value->get_string().size());
  return OkStatus();
}

Status ReadMember(const json::object& object, std::string_view key, bool* yes) {
  const json::value* value = Member(object, key);
  if (value == nullptr) return OkStatus();
  if (!value->is_bool()) return WrongMember(key, "true or false");
  *yes = value->get_bool();
  return OkStatus();
}

template <std::integral Number>
Status ReadMember(const json::object& object, std::string_view key, Number* number) {
  const json::value* value = Member(object, key);
  if (value == nullptr) return OkStatus();
  json::error_code error;
  *number = value->to_number<Number>(error);
  return error ? WrongMember(key, "a whole number in its range") : OkStatus();
}

Status ReadMember(const json::object& object, std::string_view key, std::vector<std::string>* texts) {
  const json::value* value = Member(object, key);
  if (value == nullptr) return OkStatus();
  if (!value->is_array()) return WrongMember(key, "a list of texts");
  for (const json::value& each : value->get_array()) {
    if (!each.is_string()) return WrongMember(key, "a list of texts");
    texts->emplace_back(each.get_string());
  }
  return OkStatus();
}

// Partition values: an empty text is NULL for every type.
Status ReadMember(const json::object& object, std::string_view key, std::map<std::string, std::optional<std::string>>* texts) {
  const json::value* value = Member(object, key);
  if (value == nullptr) return OkStatus();
  if (!value->is_object()) return WrongMember(key, "an object");
  for (const auto& member : value->get_object()) {
    std::optional<std::string>& text = (*texts)[member.key()];
    if (member.value().is_null()) continue;
    if (!member.value().is_string()) return WrongMember(key, "an object of texts");
    if (!member.value().get_string().empty()) text.emplace(member.value().get_string());
  }
  return OkStatus();
}

// Statistics are a text in commits; a checkpoint may have them as an object instead.
Status ReadStatistics(const json::object& object, std::string* stats) {
  TUSK_TRY(ReadMember(object, "stats", stats));
  const json::value* parsed = stats->empty() ? Member(object, "stats_parsed") : nullptr;
  if (parsed != nullptr && parsed->is_object()) *stats = json::serialize(*parsed);
  return OkStatus();
}

Status ReadFile(const json::object& object, DataFile* file) {
  TUSK_TRY(ReadMember(object, "path", &file->path));
  if (file->path.empty()) return Corruption("a data file has no path");
  if (!IsPlainPath(file->path)) {
    file->logged_path = std::exchange(file->path, DecodePath(file->path));
    if (EncodePath(file->path) == file->logged_path) file->logged_path.clear();
  }
  TUSK_TRY(ReadMember(object, "partitionValues", &file->partition));
  TUSK_TRY(ReadMember(object, "size", &file->size));
  if (const json::value* vector = Member(object, "deletionVector")) {
    if (!vector->is_object()) return WrongMember("deletionVector", "an object");
    file->deletion_vector = json::serialize(*vector);
  }
  return OkStatus();
}

Result<Action> ReadAddition(const json::object& object) {
  Addition addition;
  TUSK_TRY(ReadFile(object, &addition.file));
  TUSK_TRY(ReadMember(object, "modificationTime", &addition.file.modified_ms));
  TUSK_TRY(ReadMember(object, "dataChange", &addition.data_change));
  TUSK_TRY(ReadStatistics(object, &addition.file.stats));
  return Action(std::move(addition));
}

Result<Action> ReadRemoval(const json::object& object) {
  Removal removal;
  TUSK_TRY(ReadFile(object, &removal.file));
  TUSK_TRY(ReadMember(object, "deletionTimestamp", &removal.deleted_ms));
  TUSK_TRY(ReadMember(object, "dataChange", &removal.data_change));
  return Action(std::move(removal));
}

Result<Action> ReadChangeFile(const json::object& object) {
  ChangeFile change;
  TUSK_TRY(ReadFile(object, &change.file));
  return Action(std::move(change));
}

Result<Action> ReadMetadata(const json::object& object) {
  Metadata metadata;
  TUSK_TRY(ReadMember(object, "id", &metadata.id));
  TUSK_TRY(ReadMember(object, "name", &metadata.name));
  TUSK_TRY(ReadMember(object, "description", &metadata.description));
  TUSK_TRY(ReadMember(object, "partitionColumns", &metadata.partition_columns));
  TUSK_TRY(ReadMember(object, "createdTime", &metadata.created_ms));
  std::string schema, provider;
  TUSK_TRY(ReadMember(object, "schemaString", &schema));
  TUSK_ASSIGN(metadata.fields, ParseSchema(schema));
  if (const json::value* format = Member(object, "format"); format != nullptr && format->is_object()) {
    TUSK_TRY(ReadMember(format->get_object(), "provider", &provider));
  }
  if (!provider.empty() && provider != "parquet") {
    return Status(Code::kUnimplemented, "its files are of the format " + provider + "; only parquet can be read");
  }
  if (const json::value* configuration = Member(object, "configuration")) {
    if (!configuration->is_object()) return WrongMember("configuration", "an object");
    for (const auto& member : configuration->get_object()) {
      if (member.value().is_string()) metadata.configuration.emplace(member.key(), member.value().get_string());
    }
  }
  return Action(std::move(metadata));
}

Result<Action> ReadProtocol(const json::object& object) {
  Protocol protocol;
  TUSK_TRY(ReadMember(object, "minReaderVersion", &protocol.reader));
  TUSK_TRY(ReadMember(object, "minWriterVersion", &protocol.writer));
  TUSK_TRY(ReadMember(object, "readerFeatures", &protocol.reader_features));
  TUSK_TRY(ReadMember(object, "writerFeatures", &protocol.writer_features));
  // Older versions have none, whatever is written.
  if (protocol.reader < 3) protocol.reader_features.clear();
  if (protocol.writer < 7) protocol.writer_features.clear();
  return Action(std::move(protocol));
}

Result<Action> ReadTransaction(const json::object& object) {
  Transaction transaction;
  TUSK_TRY(ReadMember(object, "appId", &transaction.application));
  TUSK_TRY(ReadMember(object, "version", &transaction.version));
  return Action(std::move(transaction));
}

// Anything may be in it, so nothing of it can be wrong.
Result<Action> ReadCommitInfo(const json::object& object) {
  const auto text = [](const json::object& from, std::string_view key) {
    const json::value* value = Member(from, key);
    return value != nullptr && value->is_string() ? std::string(value->get_string()) : std::string();
  };
  const auto time = [&](std::string_view key) {
    const json::value* value = Member(object, key);
    return value != nullptr && value->is_int64() ? std::optional(value->get_int64()) : std::nullopt;
  };
  CommitInfo info;
  info.time_ms = time("timestamp").value_or(0);
  info.in_commit_ms = time("inCommitTimestamp");
  info.operation = text(object, "operation");
  info.user = text(object, "userName");
  info.id = text(object, "txnId");
  info.used_tables = text(object, "tuskUsedTables");
  const json::value* parameters = Member(object, "operationParameters");
  if (parameters != nullptr && parameters->is_object()) {
    info.statement = text(parameters->get_object(), "statement");
    info.sources = text(parameters->get_object(), "tuskSources");
  }
  return Action(std::move(info));
}

Result<Action> ReadSidecar(const json::object& object) {
  Sidecar sidecar;
  TUSK_TRY(ReadMember(object, "path", &sidecar.path));
  sidecar.path = DecodePath(sidecar.path);
  if (sidecar.path.empty()) return Corruption("a sidecar has no path");
  return Action(std::move(sidecar));
}

Result<Action> ReadDomain(const json::object& object) {
  DomainMetadata domain;
  TUSK_TRY(ReadMember(object, "domain", &domain.domain));
  TUSK_TRY(ReadMember(object, "removed", &domain.removed));
  return Action(std::move(domain));
}

constexpr std::pair<std::string_view, Result<Action> (*)(const json::object&)> kActionReaders[] = {
    {"add", ReadAddition},          {"remove", ReadRemoval},    {"cdc", ReadChangeFile},
    {"metaData", ReadMetadata},     {"protocol", ReadProtocol}, {"txn", ReadTransaction},
    {"commitInfo", ReadCommitInfo}, {"sidecar", ReadSidecar},   {"domainMetadata", ReadDomain}};

}  // namespace

size_t ActionCountOf(std::string_view line) {
  static const std::string kKey = ",\"" + std::string(kActionCountMember) + "\":";
  const size_t comma = line.rfind(',');
  if (comma == line.npos || !line.substr(comma).starts_with(kKey)) return 0;
  line.remove_prefix(comma + kKey.size());
  size_t count = 0;
  const char* const end = std::from_chars(line.data(), line.data() + line.size(), count).ptr;
  return line.substr(static_cast<size_t>(end - line.data())) == "}}" ? count : 0;
}

// The values of a line live in one piece of memory that the next line takes again.
struct LineReader::Impl {
  std::array<unsigned char, 16 << 10> buffer;
  json::monotonic_resource memory{buffer.data(), buffer.size()};
  json::parser parser{{}, {.max_depth = kMaxJsonDepth}};
};

LineReader::LineReader() : impl_(std::make_unique<Impl>()) {}
LineReader::~LineReader() = default;

Result<Action> LineReader::Read(std::string_view line) {
  impl_->memory.release();
  impl_->parser.reset(&impl_->memory);
  json::error_code error;
  impl_->parser.write(line, error);
  if (error) return Corruption("it is no JSON: " + error.message());
  const json::value value = impl_->parser.release();
  if (!value.is_object()) return Corruption("it is no JSON object");
  bool has_unknown_action = false;
  for (const auto& member : value.get_object()) {
    // A line from a checkpoint may have all kinds, and null for those that it is not.
    if (member.value().is_null()) continue;
    for (const auto& [kind, read] : kActionReaders) {
      if (kind != std::string_view(member.key())) continue;
      if (!member.value().is_object()) return Corruption("\"" + std::string(kind) + "\" is no object");
      return read(member.value().get_object());
    }
    has_unknown_action = true;
  }
  if (has_unknown_action) return Action(OtherAction());
  return Corruption("it is an empty object, not an action");
}

}  // namespace tusk::sql::tables
