#include "ingest/databases/binlog/row_decoder.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/hex.h"
#include "ingest/databases/drivers/type_mapping.h"

namespace tusk::databases::binlog {
namespace {

// The log has these types of MariaDB as BINARY.
bool IsStoredAsBinary(std::string_view source_type) {
  return source_type == "uuid" || source_type == "inet4" || source_type == "inet6";
}

bool FitsSourceType(const LoggedColumn& column, std::string_view type) {
  using enum FieldType;
  switch (column.type) {
    case kTiny:
    case kShort:
    case kInt24:
    case kLong:
    case kLongLong: return type.find("int") != type.npos;
    case kDecimal: return type.starts_with("decimal");
    case kFloat: return type == "float";
    case kDouble: return type == "double";
    case kBit: return type == "bit";
    case kYear: return type == "year";
    case kDate: return type == "date";
    case kTime: return type == "time";
    case kDatetime: return type == "datetime";
    case kTimestamp: return type == "timestamp";
    case kJson: return type == "json";
    case kGeometry: return type == "geometry";
    case kVector: return type == "blob";
    case kEnum: return type == "enum";
    case kSet: return type == "set";
    default:
      if (column.collation != kBinaryCollation) return type == "text" || type == "json";
      return type == "blob" || (column.type == kChar && IsStoredAsBinary(type));
  }
}

// Returns an empty text unless Tusk's type is that of the logged column.
std::string SourceTypeOf(const LoggedColumn& column, const std::string& type) {
  const std::string sign = column.is_unsigned ? " unsigned" : "";
  const std::string integer = column.type == FieldType::kTiny    ? "tinyint"
                              : column.type == FieldType::kShort ? "smallint"
                              : column.type == FieldType::kInt24 ? "mediumint"
                              : column.type == FieldType::kLong  ? "int"
                                                                 : "bigint";
  const std::string decimal = "decimal(" + std::to_string(column.precision) + "," + std::to_string(column.scale) + ")";
  for (const std::string& candidate :
       std::initializer_list<std::string>{integer + sign, decimal, "float", "double", "bit", "year", "date", "time", "datetime",
                                          "timestamp", "json", "geometry", "enum", "set", "text", "blob", "uuid"}) {
    if (FitsSourceType(column, candidate) && MapMysqlType(candidate) == type) return candidate;
  }
  return "";
}

Result<Transcoder*> TranscoderFor(uint32_t collation, Catalog& catalog, Transcoders& transcoders) {
  if (collation == 0 || collation == kBinaryCollation) return nullptr;
  if (!transcoders.contains(collation)) {
    TUSK_ASSIGN(std::string character_set, catalog.CharacterSetOf(collation));
    transcoders.try_emplace(collation, catalog, std::move(character_set));
  }
  return &transcoders.at(collation);
}

}  // namespace

Result<std::unique_ptr<RowDecoder>> RowDecoder::Make(const capture::TableName& name, const TableDescription& description,
                                                     std::span<const LoggedColumn> logged, Catalog& catalog,
                                                     Transcoders& transcoders) {
  auto decoder = std::make_unique<RowDecoder>(ToSourceTable(name, description), catalog);
  for (const Column& column : description.columns) {
    const auto found = std::ranges::find(logged, column.name, &LoggedColumn::name);
    if (found == logged.end() || !FitsSourceType(*found, column.source_type)) return std::unique_ptr<RowDecoder>();
    ColumnPlan& plan = decoder->plans_.emplace_back();
    plan.logged_index = static_cast<size_t>(found - logged.begin());
    plan.logged = *found;
    plan.conversion = ChooseMysqlConversion(column);
    plan.is_key = description.key.empty() || std::ranges::find(description.key, column.name) != description.key.end();
    plan.is_uuid = column.source_type == "uuid";
    if (column.source_type == "geometry") {
      plan.before = "ST_AsText(";
      plan.after = ")";
    } else if (IsStoredAsBinary(column.source_type) && !plan.is_uuid) {
      plan.before = "CAST(";
      plan.after = " AS " + column.source_type + ")";
    }
    TUSK_ASSIGN(plan.transcoder, TranscoderFor(found->collation, catalog, transcoders));
    if (plan.transcoder == nullptr || found->labels.empty()) continue;
    std::string buffer;
    for (size_t i = 0; i < found->labels.size(); ++i) {
      TUSK_ASSIGN(plan.logged.labels[i], plan.transcoder->ToUtf8(found->labels[i], buffer));
    }
    plan.transcoder = nullptr;
  }
  return decoder;
}

Status RowDecoder::DecodeValue(const ColumnPlan& plan, std::string_view stored, DecodedRow::Buffers& buffers,
                               capture::Value& value) {
  TUSK_ASSIGN(std::string_view selected, FormatStoredValue(plan.logged, stored, buffers.formatted));
  if (plan.transcoder != nullptr) {
    TUSK_ASSIGN(selected, plan.transcoder->ToUtf8(selected, buffers.transcoded));
  } else if (plan.is_uuid) {
    selected = buffers.transcoded = text::UuidText(selected);
  } else if (!plan.before.empty()) {
    // An empty geometry reads as NULL.
    if (selected.empty()) return OkStatus();
    TUSK_ASSIGN(buffers.transcoded, catalog_.Evaluate(plan.before + HexLiteral(selected) + plan.after));
    if (buffers.transcoded.empty()) return OkStatus();
    selected = buffers.transcoded;
  }
  if (const Field field = ConvertMysqlValue(plan.conversion, selected, buffers.converted))
    value = {.kind = capture::Value::Kind::kText, .text = *field};
  return OkStatus();
}

std::string RowDecoder::DescribeKey(const RowImage& image) {
  std::string key;
  for (const size_t index : table_.key) {
    DecodedRow::Buffers buffers;
    capture::Value value;
    const auto& stored = image[plans_[index].logged_index];
    if (stored && DecodeValue(plans_[index], *stored, buffers, value).ok())
      key += (key.empty() ? " in the row with " : ", ") + table_.columns[index].name + " = " + std::string(value.text);
  }
  return key;
}

Status RowDecoder::Decode(const RowImage& image, bool only_key, DecodedRow& row) {
  row.values.assign(plans_.size(), {});
  row.zero_dates = 0;
  if (row.buffers.size() < plans_.size()) row.buffers.resize(plans_.size());
  for (size_t i = 0; i < plans_.size(); ++i) {
    const auto& stored = image[plans_[i].logged_index];
    if (!stored || (only_key && !plans_[i].is_key)) continue;
    const Status decoded = DecodeValue(plans_[i], *stored, row.buffers[i], row.values[i]);
    if (decoded.code() == Code::kCorruption || decoded.code() == Code::kFailedPrecondition)
      return FailedPrecondition("cannot read the column " + table_.columns[i].name + DescribeKey(image) + ": " +
                                decoded.message());
    TUSK_TRY(decoded);
    if (row.values[i].kind == capture::Value::Kind::kNull && plans_[i].before.empty()) ++row.zero_dates;
  }
  return CheckKey(table_, row.values);
}

std::optional<TableDescription> DescribeLoggedTable(const capture::SourceTable& copy, std::span<const LoggedColumn> logged) {
  if (!std::ranges::equal(copy.columns, logged, {}, &capture::SourceColumn::name, &LoggedColumn::name)) return std::nullopt;
  TableDescription description;
  for (size_t i = 0; i < logged.size(); ++i) {
    description.columns.push_back({logged[i].name, copy.columns[i].type, SourceTypeOf(logged[i], copy.columns[i].type)});
    if (description.columns.back().source_type.empty()) return std::nullopt;
  }
  for (const size_t column : copy.key) description.key.push_back(copy.columns[column].name);
  return description;
}

}  // namespace tusk::databases::binlog
