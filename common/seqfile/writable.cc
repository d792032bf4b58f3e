#include "common/seqfile/writable.h"

#include <array>
#include <bit>
#include <charconv>
#include <cmath>

#include "common/java/float_text.h"
#include "common/seqfile/typed_text.h"
#include "common/text/hex.h"

namespace tusk::seqfile {
namespace {

uint64_t WholeNumber(std::string_view bytes) {
  uint64_t number = 0;
  for (const char byte : bytes) number = number << 8 | static_cast<uint8_t>(byte);
  return number;
}

template <class Signed>
std::optional<std::string> WholeText(std::string_view bytes) {
  if (bytes.size() != sizeof(Signed)) return std::nullopt;
  return std::to_string(static_cast<Signed>(WholeNumber(bytes)));
}

template <class Number, class Bits>
std::optional<std::string> BitsText(std::string_view bytes) {
  if (bytes.size() != sizeof(Bits)) return std::nullopt;
  return java::FloatText(std::bit_cast<Number>(static_cast<Bits>(WholeNumber(bytes))));
}

std::optional<std::string> PlainText(std::string_view bytes) {
  const auto size = TakeVariable(bytes);
  if (!size || *size < 0 || static_cast<uint64_t>(*size) != bytes.size()) return std::nullopt;
  return std::string(bytes);
}

std::optional<std::string> VariableText(std::string_view bytes) {
  const auto number = TakeVariable(bytes);
  return number && bytes.empty() ? std::optional(std::to_string(*number)) : std::nullopt;
}

std::optional<std::string> BooleanText(std::string_view bytes) {
  if (bytes.size() != 1) return std::nullopt;
  return bytes[0] != 0 ? "true" : "false";
}

std::optional<std::string> NullText(std::string_view bytes) {
  return bytes.empty() ? std::optional<std::string>("(null)") : std::nullopt;
}

std::optional<std::string> HexText(std::string_view bytes) {
  if (bytes.size() < 4 || WholeNumber(bytes.substr(0, 4)) != bytes.size() - 4) return std::nullopt;
  std::string text;
  for (const char c : bytes.substr(4)) text::AppendHexEscape(text.empty() ? "" : " ", c, &text);
  return text;
}

struct KnownWritable {
  std::string_view name;
  std::optional<std::string> (*text)(std::string_view bytes);
};
constexpr std::array<KnownWritable, 12> kKnownWritables = {{{"Text", PlainText},
                                                            {"IntWritable", WholeText<int32_t>},
                                                            {"LongWritable", WholeText<int64_t>},
                                                            {"ShortWritable", WholeText<int16_t>},
                                                            {"ByteWritable", WholeText<int8_t>},
                                                            {"VIntWritable", VariableText},
                                                            {"VLongWritable", VariableText},
                                                            {"FloatWritable", BitsText<float, uint32_t>},
                                                            {"DoubleWritable", BitsText<double, uint64_t>},
                                                            {"BooleanWritable", BooleanText},
                                                            {"NullWritable", NullText},
                                                            {"BytesWritable", HexText}}};

}  // namespace

std::string FractionText(float number) { return java::FloatText(number); }
std::string FractionText(double number) { return java::FloatText(number); }

WritableText TextOfWritable(std::string_view java_class) {
  for (const auto& [prefix, text] : {std::pair(kTypedKey, &TypedKeyText), std::pair(kTypedValue, &TypedValueText)}) {
    if (!java_class.starts_with(prefix) || java_class.find('?') != std::string_view::npos) continue;
    return
        [text = text, type = std::string(java_class.substr(prefix.size()))](std::string_view bytes) { return text(type, bytes); };
  }
  constexpr std::string_view kPackage = "org.apache.hadoop.io.";
  if (!java_class.starts_with(kPackage)) return nullptr;
  for (const KnownWritable& known : kKnownWritables) {
    if (known.name == java_class.substr(kPackage.size())) return known.text;
  }
  return nullptr;
}

}  // namespace tusk::seqfile
