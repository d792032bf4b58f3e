// The engine's functions on text and bytea.
#include <algorithm>

#include <duckdb/catalog/catalog_entry/scalar_function_catalog_entry.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/planner/expression.hpp>
#include <duckdb/storage/statistics/base_statistics.hpp>
#include "common/text/sql_quoting.h"
#include "sqlgateway/execution/engine/functions/string_calls.h"
#include "sqlgateway/values/strings/binary_strings.h"
#include "sqlgateway/values/strings/character_sets.h"
#include "sqlgateway/values/strings/character_types.h"
#include "sqlgateway/values/strings/quoting.h"
#include "sqlgateway/values/strings/text_functions.h"
#include "sqlgateway/values/strings/text_hash.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;
using std::string_view;

// Most char(n) columns hold no padding, and then their vectors pass unchanged.
void RemoveCharPadding(duckdb::DataChunk& in, duckdb::ExpressionState& /*state*/, duckdb::Vector& out) {
  for (const auto& entry : in.data[0].Values<duckdb::string_t>()) {
    if (entry.IsValid() && string_view(entry.GetValue().GetData(), entry.GetValue().GetSize()).ends_with(' '))
      return MapRows(in, out, [](string_view text) { return strings::WithoutPadding(text); });
  }
  out.Reference(in.data[0]);
}

// Bounds the unpadded values, so that a filter on a char(n) column still skips row groups. A value can lose only spaces at its end,
// so it cannot fall below the part of the minimum that precedes the first space or control character.
duckdb::unique_ptr<duckdb::BaseStatistics> UnpaddedStatistics(duckdb::ClientContext& /*context*/,
                                                              duckdb::FunctionStatisticsInput& input) {
  using duckdb::StringStats;
  const duckdb::BaseStatistics& padded = input.child_stats[0];
  duckdb::BaseStatistics unpadded = StringStats::CreateUnknown(LogicalType::VARCHAR);
  unpadded.CopyValidity(padded);
  if (padded.GetStatsType() != duckdb::StatisticsType::STRING_STATS) return unpadded.ToUnique();
  if (StringStats::HasMaxStringLength(padded)) StringStats::SetMaxStringLength(unpadded, StringStats::MaxStringLength(padded));
  if (StringStats::HasMinMax(padded)) {
    std::string min = StringStats::Min(padded);
    const std::string max = StringStats::Max(padded);
    min.erase(std::ranges::find_if(min, [](char c) { return static_cast<unsigned char>(c) <= ' '; }), min.end());
    StringStats::SetMin(unpadded, duckdb::string_t(min), duckdb::StringStatsType::TRUNCATED_STATS);
    StringStats::SetMax(unpadded, duckdb::string_t(max), duckdb::StringStatsType::TRUNCATED_STATS);
  }
  return unpadded.ToUnique();
}

void AddCharacterTypeFunctions(duckdb::DatabaseInstance& database) {
  const LogicalType text = LogicalType::VARCHAR;
  duckdb::ScalarFunction unpad(duckdb::Identifier("tusk_bpchar"), {text}, text, RemoveCharPadding);
  unpad.SetStatisticsCallback(UnpaddedStatistics);
  duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(unpad));

  ScalarFunctions functions(database);
  functions.AddStrict("tusk_hashtext", {text}, duckdb::LogicalType::INTEGER, &strings::HashText);
  functions.AddStrict("tusk_name", {text}, text, &strings::TruncateName);
  functions.AddStrict("tusk_char", {text}, text, &strings::ParseChar);
  functions.AddStrict("tusk_char_text", {text}, text, [](string_view value) {
    std::string shown;
    strings::AppendChar(value, &shown);
    return shown;
  });
  functions.AddStrict("tusk_char_code", {text}, LogicalType::INTEGER,
                      [](string_view value) { return int32_t{static_cast<int8_t>(strings::ByteOfChar(value))}; });
  functions.AddStrict("tusk_char_of_code", {LogicalType::INTEGER}, text, [](int32_t code) {
    if (code < INT8_MIN || code > INT8_MAX) Raise(sqlstate::kNumberOutOfRange, "\"char\" out of range");
    return strings::CharFromByte(static_cast<uint8_t>(code));
  });
}

// With these constants, the engine's own substring gives the same result, and its optimizer knows it.
duckdb::unique_ptr<duckdb::Expression> UseNativeSubstring(duckdb::FunctionBindExpressionInput& call) {
  if (call.children[0]->GetReturnType().id() != duckdb::LogicalTypeId::VARCHAR) return nullptr;
  std::vector<duckdb::Value> bounds;
  for (size_t i = 1; i < call.children.size(); ++i) {
    const std::optional<duckdb::Value> bound = ConstantArgument(call, i);
    if (!bound || bound->GetValue<int64_t>() < 1) return nullptr;
    bounds.push_back(duckdb::Value::BIGINT(bound->GetValue<int64_t>()));
  }
  return RedirectCall(call, "substring", bounds);
}

// Adds the functions that exist both for text and for bytea.
void AddSlicingFunctions(ScalarFunctions& functions, const LogicalType& type, strings::Unit unit) {
  const LogicalType integer = LogicalType::INTEGER;
  functions.AddStrict("tusk_substring", {type, integer}, type,
                      [unit](string_view text, int32_t start) { return strings::Substring(text, start, std::nullopt, unit); });
  functions.AddStrict("tusk_substring", {type, integer, integer}, type, [unit](string_view text, int32_t start, int32_t count) {
    return strings::Substring(text, start, count, unit);
  });
  functions.AddStrict("tusk_overlay", {type, type, integer}, type, [unit](string_view text, string_view other, int32_t start) {
    return strings::Overlay(text, other, start, std::nullopt, unit);
  });
  functions.AddStrict("tusk_overlay", {type, type, integer, integer}, type,
                      [unit](string_view text, string_view other, int32_t start, int32_t count) {
                        return strings::Overlay(text, other, start, count, unit);
                      });
  for (const auto& trim : {std::pair("tusk_ltrim", strings::Side::kLeft), std::pair("tusk_rtrim", strings::Side::kRight),
                           std::pair("tusk_btrim", strings::Side::kBoth)}) {
    functions.AddStrict(trim.first, {type, type}, type, [unit, side = trim.second](string_view text, string_view removed) {
      return strings::Trim(text, removed, side, unit);
    });
  }
}

void AddByteaFunctions(ScalarFunctions& functions) {
  const LogicalType text = LogicalType::VARCHAR, bytes = LogicalType::BLOB, integer = LogicalType::INTEGER,
                    bigint = LogicalType::BIGINT;
  functions.AddStrict("tusk_position", {bytes, bytes}, integer,
                      [](string_view whole, string_view part) { return static_cast<int32_t>(whole.find(part) + 1); });
  functions.AddStrict("tusk_encode", {bytes, text}, text, &strings::Encode);
  functions.AddStrict("tusk_decode", {text, text}, bytes, &strings::Decode);
  functions.AddStrict("tusk_sha2", {bytes, integer}, bytes, &strings::Sha2);
  functions.AddStrict("tusk_get_byte", {bytes, bigint}, integer, &strings::GetByte);
  functions.AddStrict("tusk_get_bit", {bytes, bigint}, integer, &strings::GetBit);
  functions.AddStrict("tusk_set_byte", {bytes, bigint, integer}, bytes, &strings::SetByte);
  functions.AddStrict("tusk_set_bit", {bytes, bigint, integer}, bytes, &strings::SetBit);
  functions.AddStrict("tusk_bit_count", {bytes}, bigint, &strings::CountBits);
  functions.AddStrict("tusk_convert", {bytes, text, text}, bytes, &strings::ConvertCharacterSet);
  functions.AddStrict("tusk_convert_from", {bytes, text}, text, [](string_view encoded, string_view source) {
    return strings::ConvertCharacterSet(encoded, source, "UTF8");
  });
}

}  // namespace

void AddTextFunctions(duckdb::DatabaseInstance& database) {
  const LogicalType text = LogicalType::VARCHAR, integer = LogicalType::INTEGER, texts = LogicalType::LIST(text);
  ScalarFunctions functions(database);
  AddCharacterTypeFunctions(database);
  AddByteaFunctions(functions);
  AddSlicingFunctions(functions, text, strings::Unit::kCharacters);
  AddSlicingFunctions(functions, LogicalType::BLOB, strings::Unit::kBytes);
  SetCallRewrite(database, "tusk_substring", UseNativeSubstring);

  for (const auto& pad : {std::pair("tusk_lpad", strings::Side::kLeft), std::pair("tusk_rpad", strings::Side::kRight)}) {
    functions.AddStrict(pad.first, {text, integer, text}, text,
                        [side = pad.second](string_view value, int32_t length, string_view fill) {
                          return strings::Pad(value, length, fill, side);
                        });
  }
  functions.AddStrict("tusk_repeat", {text, integer}, text, &strings::Repeat);
  functions.AddStrict("tusk_reverse", {text}, text, &strings::Reverse);
  functions.AddStrict("tusk_upper", {text}, text, &strings::Upper);
  functions.AddStrict("tusk_initcap", {text}, text, &strings::Initcap);
  functions.AddStrict("tusk_chr", {integer}, text, &strings::Chr);
  functions.AddStrict("tusk_to_hex", {integer}, text,
                      [](int32_t number) { return strings::ToHex(static_cast<uint32_t>(number)); });
  functions.AddStrict("tusk_to_hex", {LogicalType::BIGINT}, text,
                      [](int64_t number) { return strings::ToHex(static_cast<uint64_t>(number)); });
  functions.AddStrict("tusk_split_part", {text, text, integer}, text, &strings::SplitPart);
  functions.AddStrict("tusk_quote_ident", {text}, text, &text::QuoteSqlNameIfNeeded);
  functions.AddStrict(
      "tusk_quote_literal", {text}, text,
      +[](std::string_view value) { return text::QuoteSqlString(value, text::SqlDialect::kPostgres); });
  functions.AddStrict("tusk_unistr", {text}, text, &strings::Unistr);
  // The engine has only one of Unicode's normal forms. This passes the text on if that one is asked for.
  functions.AddStrict("tusk_for_normal_form", {text, text}, text, [](string_view value, string_view form) {
    if (form == "NFC") return value;
    if (form == "NFD" || form == "NFKC" || form == "NFKD")
      Raise(sqlstate::kNotSupported, "the normalization form " + std::string(form) + " is not supported", "Use NFC.");
    Raise(sqlstate::kInvalidParameter, "invalid normalization form: " + strings::QuoteForMessage(form));
  });

  AddRowFunction(database, "tusk_format", {text, texts}, text,
                 [](const CallRow& in, const ValueOut& out) { WriteTextValue(strings::Format(in.Text(0), in.Texts(1)), out); });
  AddRowFunction(database, "tusk_parse_ident", {text, LogicalType::BOOLEAN}, texts, [](const CallRow& in, const ValueOut& out) {
    WriteTextList(ValueOrRaise(strings::ParseIdentifier(in.Text(0), in.Bool(1))), out);
  });
  const auto split = [](const CallRow& in, const ValueOut& out) {
    if (in.IsNull(0)) return WriteNullValue(out);
    std::vector<std::optional<string_view>> fields;
    for (const string_view field : strings::Split(in.Text(0), in.OptionalText(1)))
      fields.push_back(field == in.OptionalText(2) ? std::nullopt : std::optional(field));
    WriteTextList(fields, out);
  };
  AddRowFunction(database, "tusk_string_to_array", {text, text, text}, texts, split, /*sees_nulls=*/true);
}

}  // namespace tusk::sql::engine
