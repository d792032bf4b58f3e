#include "sqlgateway/execution/engine/formats/text_values.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "common/text/date_pattern.h"
#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/formats/file_values.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/engine/types.h"
#include "sqlgateway/language/hive/field_text.h"
#include "sqlgateway/language/hive/number_functions.h"
#include "sqlgateway/language/hive/time_text.h"
#include "sqlgateway/values/protocol/reader_hints.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::engine {
namespace {

constexpr text::SpellingAdvice kSqlSpellingAdvice{
    "set decimal_separator = ',' or '.' in an external table or COPY, or declare the column as text",
    "set dates = dmy or dates = mdy, or a dateformat such as '%d/%m/%Y', in an external table or COPY",
    "set a dateformat such as '%d.%m.%y', or a timestampformat, in an external table or COPY"};

text::ValueType InferredTypeOf(const types::Type& type) {
  switch (type.is_array() ? 0 : type.oid) {
    case types::oid::kBool: return text::ValueType::kBoolean;
    case types::oid::kInt8: return text::ValueType::kInteger;
    case types::oid::kFloat8: return text::ValueType::kFloat;
    case types::oid::kNumeric: return text::ValueType::kNumeric;
    case types::oid::kDate: return text::ValueType::kDate;
    case types::oid::kTimestamp: return text::ValueType::kTimestamp;
    case types::oid::kTimestampTz: return text::ValueType::kTimestampTz;
    case types::oid::kTime: return text::ValueType::kTime;
    default: return text::ValueType::kText;
  }
}

Status WriteNull(const ValueOut& out) {
  duckdb::FlatVector::SetNull(out.vector, out.row, true);
  return OkStatus();
}

// The escape character, unless it is 0, protects the character after it.
std::vector<std::string_view> SplitAtDelimiter(std::string_view text, char delimiter, char escape, size_t max_parts = SIZE_MAX) {
  std::vector<std::string_view> parts;
  size_t begin = 0;
  for (size_t at = 0; at < text.size() && parts.size() + 1 < max_parts; ++at) {
    if (text[at] == escape && escape != 0) {
      ++at;
    } else if (text[at] == delimiter) {
      parts.push_back(text.substr(begin, at - begin));
      begin = at + 1;
    }
  }
  parts.push_back(text.substr(begin));
  return parts;
}

// Below the two levels that have options, Hive continues with the control characters from 4 on.
char DelimiterOfLevel(size_t level, const files::FileOptions& options) {
  if (level == 0) return options.collection_delimiter;
  return level == 1 && options.map_key_delimiter != 0 ? options.map_key_delimiter : static_cast<char>(level + 2);
}

// Programs write 7.0 or 7e+03 for the integers of a column that has NULLs. Any other text is returned unchanged.
std::string_view AsWholeNumber(std::string_view value, bool is_mark_certain, std::string* buffer) {
  constexpr size_t kMaxBytes = 40;
  if (value.find_first_of(".eE") == value.npos || value.size() > kMaxBytes ||
      value.size() - text::WithoutExponent(value).size() > 4)
    return value;
  // 7.000 may mean seven thousand, unless the file shows otherwise.
  if (!is_mark_certain && value.ends_with(".000")) return value;
  const auto number = types::ParseNumeric(value);
  if (!number.ok()) return value;
  const types::Numeric whole = types::Rescale(*number, 0);
  if (types::Compare(whole, *number) != 0) return value;
  return *buffer = types::NumericToText(whole);
}

// Lenient reading with Hive's delimiters is that of Hive's own text files, unless the table declares other spellings.
bool HasHiveSpellings(const files::FileOptions& options) {
  return options.lenient && options.collection_delimiter != 0 && options.date_format.empty() &&
         options.timestamp_format.empty() && options.spelling == text::Spelling();
}

// Reads the types of which Hive knows other spellings than PostgreSQL. Returns false for the rest.
bool ReadAsHive(std::string_view value, const ValueOut& out) {
  using Id = duckdb::LogicalTypeId;
  const auto set = [&out](const auto& read, const auto& convert) {
    read ? out.Set(convert(*read)) : duckdb::FlatVector::SetNull(out.vector, out.row, true);
    return true;
  };
  const auto set_integer = [&]<class Integer>(Integer) {
    const auto number = hive::IntegerOfField(value);
    return set(number && std::in_range<Integer>(*number) ? number : std::nullopt,
               [](int64_t n) { return static_cast<Integer>(n); });
  };
  if (out.type().HasAlias()) return false;
  switch (out.type().id()) {
    case Id::TINYINT: return set_integer(int8_t{});
    case Id::SMALLINT: return set_integer(int16_t{});
    case Id::INTEGER: return set_integer(int32_t{});
    case Id::BIGINT: return set_integer(int64_t{});
    case Id::FLOAT: return set(hive::ParseDouble(value), [](double number) { return static_cast<float>(number); });
    case Id::DOUBLE: return set(hive::ParseDouble(value), std::identity());
    case Id::BOOLEAN: return set(hive::BooleanOfField(value), std::identity());
    case Id::DATE:
      return set(hive::ParseTimestamp(value),
                 [](int64_t micros) { return duckdb::date_t(static_cast<int32_t>(text::DayOf(micros))); });
    case Id::TIMESTAMP:
      return set(hive::ParseCompleteTimestamp(value), [](int64_t micros) { return duckdb::timestamp_t(micros); });
    case Id::BLOB: return out.SetBytes(hive::BytesOfField(value)), true;
    default: return false;
  }
}

// Returns nothing unless the text is empty, or a point and digits that a column of this precision need not round.
std::optional<int64_t> MicrosOfShortFraction(std::string_view fraction, int precision) {
  if (fraction.empty()) return 0;
  if (fraction[0] != '.' || fraction.size() == 1 || std::ssize(fraction) - 1 > (precision < 0 ? 6 : std::min(precision, 6)))
    return std::nullopt;
  int64_t micros = 0;
  for (size_t at = 1; at <= 6; ++at) {
    const char digit = at < fraction.size() ? fraction[at] : '0';
    if (!text::IsDigit(digit)) return std::nullopt;
    micros = micros * 10 + (digit - '0');
  }
  return micros;
}

Status RepeatedMapKey(std::string_view key) {
  return Refuse(sqlstate::kInvalidText, "the key " + text::QuoteValue(key) + " of a map is NULL or repeated");
}

}  // namespace

duckdb::LogicalType ScanTypeOf(const types::Type& type, const CodecContext& context) {
  const bool is_scalar = !type.is_array() && type.fields.empty() && type.engine_type.empty();
  return is_scalar ? MakeCodec(type, context)->EngineType() : ParseType(*context.client(), types::EngineTypeOf(type));
}

ColumnReader::ColumnReader(const types::Type& type, const duckdb::LogicalType& engine_type, const files::FileOptions& options,
                           const CodecContext& context, bool is_inferred)
    : options_(options),
      context_(context),
      type_(type),
      engine_type_(engine_type),
      kind_(ValueKindOf(type)),
      is_inferred_(is_inferred),
      inferred_type_(is_inferred ? InferredTypeOf(type) : text::ValueType::kText) {
  const auto add_part = [&](const duckdb::LogicalType& part) {
    parts_.emplace_back(types::FromEngineType(part.ToString()), part, options, context, is_inferred);
  };
  if (engine_type.id() == duckdb::LogicalTypeId::LIST && type.is_array()) {
    types::Type element = type;
    --element.dimensions;
    parts_.emplace_back(element, duckdb::ListType::GetChildType(engine_type), options, context, is_inferred);
  } else if (engine_type.id() == duckdb::LogicalTypeId::LIST) {
    add_part(duckdb::ListType::GetChildType(engine_type));
  } else if (engine_type.id() == duckdb::LogicalTypeId::MAP) {
    add_part(duckdb::MapType::KeyType(engine_type));
    add_part(duckdb::MapType::ValueType(engine_type));
  } else if (engine_type.id() == duckdb::LogicalTypeId::STRUCT) {
    for (const auto& [name, field] : duckdb::StructType::GetChildTypes(engine_type)) {
      field_names_.push_back({name.GetIdentifierName()});
      add_part(field);
    }
  }
}

Status ColumnReader::Finish(Status read, const ValueOut& out) {
  // The scan can go on after an error, and code that copies a whole child vector must not meet entries that were never written.
  if (const auto open = std::exchange(open_entries_, {0, 0}); !read.ok()) {
    for (size_t i = 0; i < open.length; ++i)
      duckdb::FlatVector::SetNull(duckdb::ListVector::GetChildMutable(out.vector), open.offset + i, true);
  }
  if (read.ok()) return read;
  return options_.lenient ? WriteNull(out) : read;
}

size_t ColumnReader::AppendListEntries(const ValueOut& out, size_t count) {
  const size_t first = duckdb::ListVector::GetListSize(out.vector);
  duckdb::ListVector::Reserve(out.vector, first + count);
  duckdb::ListVector::SetListSize(out.vector, first + count);
  out.Set(open_entries_ = duckdb::list_entry_t(first, count));
  return first;
}

Status ColumnReader::Input(std::string_view value, const ValueOut& out) {
  if (codec_ == nullptr) {
    codec_ = MakeCodec(type_, context_);
    needs_cast_ = codec_->EngineType() != engine_type_;
  }
  // Many programs write nested values as JSON, and earlier releases wrote them in the engine's notation, as [a, b] and {'a': 1}.
  const bool has_engine_notation = engine_type_.id() == duckdb::LogicalTypeId::LIST
                                       ? value.starts_with('[') && value.ends_with(']')
                                       : !field_names_.empty() && value.starts_with('{');
  if (has_engine_notation) {
    const std::string copy(value);
    const auto json = text::ParseJsonValue(copy);
    return json.ok() && json->text.size() == copy.size() ? ReadJsonParts(*json, out) : Cast(duckdb::Value(copy), out);
  }
  if (!needs_cast_) return codec_->Input(value, out);
  // The column has another representation than the codec, such as TINYINT for smallint.
  duckdb::Vector read(codec_->EngineType(), 1);
  duckdb::FlatVector::SetSize(read, 1);
  TUSK_TRY(codec_->Input(value, ValueOut(read)));
  return Cast(read.GetValue(0), out);
}

Status ColumnReader::Cast(const duckdb::Value& value, const ValueOut& out) const {
  return Try<bool>([&] { return out.vector.SetValue(out.row, value.CastAs(*context_.client(), engine_type_)), true; }).status();
}

// Most values of most files are short numbers without leading zeros. They mean the same to every stage of ReadText, and the quotient
// of two exact doubles is correctly rounded.
bool ColumnReader::ReadShortNumber(std::string_view value, text::DecimalMark mark, const ValueOut& out) const {
  constexpr size_t kMaxBytes = 15;
  constexpr double kPowersOfTen[kMaxBytes] = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14};
  const bool is_negative = value.starts_with('-');
  value.remove_prefix(is_negative ? 1 : 0);
  if (value.empty() || value.size() > kMaxBytes || (value[0] == '0' && value.size() > 1 && value[1] != '.')) return false;
  int64_t digits = 0;
  size_t decimals = 0;
  for (size_t at = 0; at < value.size(); ++at) {
    if (text::IsDigit(value[at])) {
      digits = digits * 10 + (value[at] - '0');
    } else if (value[at] == '.' && decimals == 0 && at > 0 && at + 1 < value.size()) {
      decimals = value.size() - at - 1;
    } else {
      return false;
    }
  }
  const duckdb::LogicalTypeId id = engine_type_.id();
  if (id == duckdb::LogicalTypeId::DOUBLE) {
    if (decimals > 0 && mark != text::DecimalMark::kPoint && mark != text::DecimalMark::kAssumedPoint) return false;
    const double magnitude = static_cast<double>(digits) / kPowersOfTen[decimals];
    return out.Set(is_negative ? -magnitude : magnitude), true;
  }
  if (decimals > 0) return false;
  if (id == duckdb::LogicalTypeId::BIGINT) return out.Set(is_negative ? -digits : digits), true;
  if (id != duckdb::LogicalTypeId::INTEGER || digits > INT32_MAX) return false;
  return out.Set(static_cast<int32_t>(is_negative ? -digits : digits)), true;
}

// Likewise, most dates and timestamps have the form 2026-12-31 or 2026-12-31 23:59:59.999.
bool ColumnReader::ReadIsoDate(std::string_view value, const ValueOut& out) const {
  constexpr size_t kDateBytes = 10, kTimestampBytes = 19;
  const bool is_date = engine_type_.id() == duckdb::LogicalTypeId::DATE;
  if (!is_date && engine_type_.id() != duckdb::LogicalTypeId::TIMESTAMP) return false;
  if ((is_date ? value.size() != kDateBytes : value.size() < kTimestampBytes) || value[4] != '-' || value[7] != '-') return false;
  if (!options_.date_format.empty() || !options_.timestamp_format.empty()) return false;
  const auto pair_at = [value](size_t at) -> int64_t {
    return text::IsDigit(value[at]) && text::IsDigit(value[at + 1]) ? (value[at] - '0') * 10 + (value[at + 1] - '0') : -1;
  };
  const int64_t century = pair_at(0), year = pair_at(2);
  const auto days = century > 0 && year >= 0 ? text::DaysFromCivil(century * 100 + year, pair_at(5), pair_at(8)) : std::nullopt;
  if (!days) return false;
  if (is_date) return out.Set(duckdb::date_t(static_cast<int32_t>(*days))), true;
  if ((value[10] != ' ' && value[10] != 'T') || value[13] != ':' || value[16] != ':') return false;
  const std::optional<int64_t> fraction = MicrosOfShortFraction(value.substr(kTimestampBytes), type_.modifier);
  const auto micros = fraction ? text::MicrosOfDay(pair_at(11), pair_at(14), pair_at(17), *fraction) : std::nullopt;
  if (micros) out.Set(duckdb::timestamp_t(*days * text::kDayMicros + *micros));
  return micros.has_value();
}

Result<std::string_view> ColumnReader::Respell(std::string_view value, text::Spelling spelling) {
  if (kind_ == text::ValueKind::kNumber) {
    if (!options_.lenient || options_.spelling.decimal_mark != text::DecimalMark::kUnknown)
      return text::RespellNumber(value, spelling.decimal_mark, kSqlSpellingAdvice, &respelled_);
    // Hive cuts the fraction off an integer.
    const size_t point = engine_type_.IsIntegral() ? value.find('.') : value.npos;
    return point != value.npos && std::ranges::all_of(value.substr(point + 1), text::IsDigit) ? value.substr(0, point) : value;
  }
  for (const std::string* pattern : {&options_.timestamp_format, &options_.date_format}) {
    if (auto iso = pattern->empty() ? std::nullopt : text::ParseByDatePattern(value, *pattern))
      return std::string_view(respelled_ = std::move(*iso));
  }
  return text::RespellDate(value, spelling.date_order, kSqlSpellingAdvice, &respelled_);
}

Status ColumnReader::ReadText(std::string_view value, text::Spelling spelling, const ValueOut& out) {
  if (HasHiveSpellings(options_) && !is_inferred_ && type_.modifier < 0 && ReadAsHive(value, out)) return OkStatus();
  if (kind_ == text::ValueKind::kText) return Input(value, out);
  if (kind_ == text::ValueKind::kNumber && ReadShortNumber(value, spelling.decimal_mark, out)) return OkStatus();
  if (kind_ == text::ValueKind::kDate && ReadIsoDate(value, out)) return OkStatus();
  const std::string_view trimmed = text::TrimSpaces(value);
  if (trimmed.empty()) return WriteNull(out);
  if (kind_ != text::ValueKind::kOther) {
    TUSK_ASSIGN(value, Respell(trimmed, spelling));
  } else if (!parts_.empty() && trimmed.starts_with(type_.is_array() ? '{' : '(') && HoldsDates(type_)) {
    TUSK_ASSIGN(value, RespellNestedDates(trimmed, spelling.date_order, &respelled_));
  }
  if (engine_type_.IsIntegral() && !is_inferred_) {
    const text::DecimalMark mark = spelling.decimal_mark;
    value = AsWholeNumber(
        value, mark == text::DecimalMark::kPoint || options_.spelling.decimal_mark != text::DecimalMark::kUnknown, &respelled_);
  }
  if (inferred_type_ != text::ValueType::kText &&
      !text::FitsInferredType(kind_ == text::ValueKind::kDate ? value : trimmed, spelling, inferred_type_)) {
    return Refuse(sqlstate::kInvalidText,
                  text::QuoteValue(trimmed) + " does not fit the type " + types::DisplayName(type_) +
                      ", which was inferred from other rows",
                  kInferredTypeHint);
  }
  return Input(value, out);
}

Status ColumnReader::ReadField(const text::CsvField& field, const text::CsvLayout& layout, text::Spelling spelling,
                               const ValueOut& out) {
  std::optional<std::string_view> value = layout.ValueOf(field);
  if (!value || (options_.allow_quoted_nulls && value == layout.null)) return WriteNull(out);
  const bool is_delimited = !parts_.empty() && options_.collection_delimiter != 0;
  if (field.has_escapes && (field.quoted || !is_delimited))
    value = unescaped_ = text::CsvField{*value, field.quoted, true}.Unescaped(layout.dialect);
  if (is_delimited) return Finish(ReadDelimited(*value, 0, layout, spelling, out), out);
  Status read = ReadText(*value, spelling, out);
  return read.ok() ? OkStatus() : Finish(std::move(read), out);
}

Status ColumnReader::ReadDelimited(std::string_view value, size_t level, const text::CsvLayout& layout, text::Spelling spelling,
                                   const ValueOut& out) {
  if (level > 0 && value == layout.null) return WriteNull(out);
  const char escape = layout.dialect.quote == 0 ? layout.dialect.escape : '\0';
  if (parts_.empty()) {
    unescaped_ = text::CsvField{value, false, escape != 0}.Unescaped(layout.dialect);
    return ReadText(unescaped_, spelling, out);
  }
  const auto read_part = [&](size_t part, std::string_view item, size_t levels, const ValueOut& place) {
    return parts_[part].Finish(parts_[part].ReadDelimited(item, level + levels, layout, spelling, place), place);
  };
  std::vector<std::string_view> items = SplitAtDelimiter(value, DelimiterOfLevel(level, options_), escape);
  if (engine_type_.id() == duckdb::LogicalTypeId::STRUCT) {
    if (items.size() != parts_.size() && !options_.lenient)
      return Refuse(sqlstate::kInvalidText,
                    "a struct has " + std::to_string(items.size()) + " fields instead of " + std::to_string(parts_.size()));
    auto& fields = duckdb::StructVector::GetEntries(out.vector);
    for (size_t i = 0; i < parts_.size(); ++i)
      TUSK_TRY(read_part(i, i < items.size() ? items[i] : layout.null, 1, ValueOut(fields[i], out.row)));
    return OkStatus();
  }
  if (value.empty()) items.clear();
  if (engine_type_.id() == duckdb::LogicalTypeId::LIST) {
    const size_t first = AppendListEntries(out, items.size());
    for (size_t i = 0; i < items.size(); ++i)
      TUSK_TRY(read_part(0, items[i], 1, ValueOut(duckdb::ListVector::GetChildMutable(out.vector), first + i)));
    return OkStatus();
  }
  // Hive keeps the first of equal keys.
  std::vector<std::vector<std::string_view>> entries;
  std::set<std::string_view> keys;
  for (const std::string_view item : items) {
    auto entry = SplitAtDelimiter(item, DelimiterOfLevel(level + 1, options_), escape, 2);
    if (entry.size() == 1) entry.emplace_back(layout.null);
    if (entry[0] != layout.null && keys.insert(entry[0]).second) {
      entries.push_back(std::move(entry));
    } else if (!options_.lenient) {
      return RepeatedMapKey(entry[0]);
    }
  }
  const size_t first = AppendListEntries(out, entries.size());
  auto& columns = duckdb::StructVector::GetEntries(duckdb::ListVector::GetChildMutable(out.vector));
  for (size_t i = 0; i < entries.size(); ++i) {
    for (size_t part = 0; part < 2; ++part) TUSK_TRY(read_part(part, entries[i][part], 2, ValueOut(columns[part], first + i)));
    if (duckdb::FlatVector::IsNull(columns[0], first + i)) return RepeatedMapKey(entries[i][0]);
  }
  return OkStatus();
}

Status ColumnReader::ReadJson(const text::JsonText& value, const ValueOut& out) {
  if (value.kind == text::JsonKind::kNull) return WriteNull(out);
  if (type_.Is(types::oid::kJson) || type_.Is(types::oid::kJsonb)) return Finish(Input(value.text, out), out);
  if (!parts_.empty() && value.kind != text::JsonKind::kString) return Finish(ReadJsonParts(value, out), out);
  const auto content = text::JsonContent(value, &unescaped_);
  if (!content.ok()) return Finish(Refuse(sqlstate::kInvalidText, content.status().message()), out);
  if (content->size() + 2 < value.text.size()) {
    if (Status valid = CheckUtf8(*content); !valid.ok()) return Finish(std::move(valid), out);
  }
  if (kind_ != text::ValueKind::kNumber) return Finish(ReadText(*content, options_.spelling, out), out);
  // JSON has only one spelling of numbers.
  if (content->find(',') != content->npos) return Finish(Input(*content, out), out);
  return Finish(ReadText(*content, {.decimal_mark = text::DecimalMark::kPoint, .is_unsigned = true}, out), out);
}

Status ColumnReader::ReadJsonParts(const text::JsonText& value, const ValueOut& out) {
  const bool is_list = engine_type_.id() == duckdb::LogicalTypeId::LIST;
  if (value.kind != (is_list ? text::JsonKind::kArray : text::JsonKind::kObject)) {
    return Refuse(sqlstate::kInvalidText, text::QuoteValue(value.text) + (is_list ? " is not an array" : " is not an object"),
                  "Declare the column as json in an external table.");
  }
  std::vector<text::JsonMember> members;
  TUSK_TRY(text::ParseJsonValue(value.text, &members).status());
  if (engine_type_.id() == duckdb::LogicalTypeId::STRUCT) return ReadJsonStruct(members, out);
  std::set<std::string_view> keys;
  for (const text::JsonMember& member : members) {
    if (!is_list && !keys.insert(member.key.text).second) return RepeatedMapKey(member.key.text);
  }
  const size_t first = AppendListEntries(out, members.size());
  duckdb::Vector& entries = duckdb::ListVector::GetChildMutable(out.vector);
  for (size_t i = 0; i < members.size(); ++i) {
    if (is_list) {
      TUSK_TRY(parts_[0].ReadJson(members[i].value, ValueOut(entries, first + i)));
      continue;
    }
    auto& columns = duckdb::StructVector::GetEntries(entries);
    TUSK_TRY(parts_[0].ReadJson(members[i].key, ValueOut(columns[0], first + i)));
    TUSK_TRY(parts_[1].ReadJson(members[i].value, ValueOut(columns[1], first + i)));
    if (duckdb::FlatVector::IsNull(columns[0], first + i)) return RepeatedMapKey(members[i].key.text);
  }
  return OkStatus();
}

Status ColumnReader::ReadJsonStruct(const std::vector<text::JsonMember>& members, const ValueOut& out) {
  std::vector<text::JsonText> values(parts_.size());
  for (const text::JsonMember& member : members) {
    TUSK_ASSIGN(const std::string_view key, text::JsonContent(member.key, &unescaped_));
    const auto field = text::FindDeclaredColumn(field_names_, key);
    if (!field && is_inferred_) {
      return Refuse(sqlstate::kInvalidText,
                    "the key " + text::QuoteValue(key) + " is not in the rows from which the type was inferred",
                    "Declare the column as json in an external table.");
    }
    if (field && !values[*field].text.empty())
      return Refuse(sqlstate::kInvalidText, "an object has the key " + text::QuoteValue(key) + " twice");
    if (field) values[*field] = member.value;
  }
  auto& fields = duckdb::StructVector::GetEntries(out.vector);
  for (size_t i = 0; i < parts_.size(); ++i) TUSK_TRY(parts_[i].ReadJson(values[i], ValueOut(fields[i], out.row)));
  return OkStatus();
}

}  // namespace tusk::sql::engine
