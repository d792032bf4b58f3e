#include "sqlgateway/views/kafka_values.h"

#include <algorithm>

#include "common/avro/container.h"
#include "common/avro/datum.h"
#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/json_record.h"
#include "common/text/utf16.h"

namespace tusk::sql::views {
namespace {

// Confluent's wire format begins with a zero byte and the id of the schema.
constexpr size_t kRegistryHeaderBytes = 5;

}  // namespace

Result<KafkaValues> KafkaValues::Make(const files::FileOptions& options, size_t columns, std::optional<uint32_t> schema_id) {
  KafkaValues values;
  values.options_ = options;
  values.columns_ = columns;
  values.schema_id_ = schema_id;
  if (options.format == files::FileFormat::kAvro) {
    TUSK_ASSIGN(values.schema_, avro::Schema::Parse(options.avro_schema));
    values.sync_marker_ = avro::RandomSyncMarker();
  } else if (options.format == files::FileFormat::kCsv) {
    TUSK_ASSIGN(const text::CsvLayout layout, text::DetectCsvLayout("", options.csv, {}));
    values.dialect_ = layout.dialect;
  }
  return values;
}

Status KafkaValues::Add(std::string_view value) {
  if (schema_) return AddAvro(value);
  if (value.starts_with(text::kUtf8ByteOrderMark)) value.remove_prefix(text::kUtf8ByteOrderMark.size());
  return options_.format == files::FileFormat::kJson ? AddJson(value) : AddCsv(value);
}

std::string KafkaValues::File() const {
  return schema_ ? avro::EncodeHeader(options_.avro_schema, avro::BlockCodec::kNull, sync_marker_) + rows_ : rows_;
}

Status KafkaValues::AddJson(std::string_view value) {
  value = text::Trim(value, " \t\r\n");
  if (!value.starts_with('{')) return InvalidArgument("it is not a JSON object");
  const auto object = text::ParseJsonValue(value);
  if (!object.ok()) return InvalidArgument(object.status().message());
  if (object->text.size() < value.size()) return InvalidArgument("text follows its JSON object");
  const auto begin = static_cast<std::ptrdiff_t>(rows_.size());
  rows_.append(value);
  // In valid JSON, a line break is white space.
  std::replace_if(
      rows_.begin() + begin, rows_.end(), [](char c) { return c == '\n' || c == '\r'; }, ' ');
  rows_ += '\n';
  return OkStatus();
}

Status KafkaValues::AddCsv(std::string_view value) {
  if (value.ends_with('\n')) value.remove_suffix(1);
  if (value.ends_with('\r')) value.remove_suffix(1);
  fields_.clear();
  const text::CsvParse parse = text::ParseCsvRecord(value, dialect_, &fields_);
  if (!parse.ok()) return InvalidArgument(parse.error());
  if (parse.end != text::CsvEnd::kEndOfText) return InvalidArgument("it has more than one row");
  if (columns_ > 1 && fields_.size() == 1 && text::IsBlankRecord(fields_)) return InvalidArgument("it is empty");
  const bool is_padded = fields_.size() < columns_ && options_.null_padding;
  if (!is_padded && !options_.lenient) TUSK_TRY(text::CheckCsvWidth(fields_, columns_));
  rows_.append(value).push_back('\n');
  return OkStatus();
}

Status KafkaValues::AddAvro(std::string_view value) {
  if (schema_id_) {
    if (value.size() < kRegistryHeaderBytes || value[0] != '\0' || BigEndian32(value.substr(1)) != *schema_id_)
      return InvalidArgument("it does not begin with the table's avro_schema_id");
    value.remove_prefix(kRegistryHeaderBytes);
  }
  avro::Decoder decoder(value);
  decoder.Skip(schema_->root());
  if (!decoder.ok()) return InvalidArgument("it does not fit avro_schema: " + decoder.status().message());
  if (decoder.left() > 0) {
    return InvalidArgument(std::string("it is longer than a value of avro_schema") +
                           (schema_id_ ? "" : "; if it has the header of a schema registry, set avro_schema_id"));
  }
  avro::AppendRecordToBlocks(value, sync_marker_, &rows_);
  return OkStatus();
}

}  // namespace tusk::sql::views
