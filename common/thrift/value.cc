#include "common/thrift/value.h"

namespace tusk::thrift {

ThriftValue ThriftValue::Number(ThriftType type, int64_t number) { return {.type = type, .number = number}; }
ThriftValue ThriftValue::Binary(std::string_view bytes) { return {.type = ThriftType::kBinary, .bytes = std::string(bytes)}; }
ThriftValue ThriftValue::Struct() { return {.type = ThriftType::kStruct}; }
ThriftValue ThriftValue::List(ThriftType element_type) { return {.type = ThriftType::kList, .element_type = element_type}; }
ThriftValue ThriftValue::Map(ThriftType key_type, ThriftType element_type) {
  return {.type = ThriftType::kMap, .key_type = key_type, .element_type = element_type};
}

void ThriftValue::Set(int16_t field_id, ThriftValue value) {
  value.id = field_id;
  parts.push_back(std::move(value));
}

const ThriftValue& ThriftValue::operator[](std::string_view field_name) const {
  static const ThriftValue kMissing;
  for (const ThriftValue& field : parts) {
    if (field.name == field_name) return field;
  }
  return kMissing;
}

}  // namespace tusk::thrift
