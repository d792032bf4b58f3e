// The types of Kafka Connect and Debezium, and their values in JSON.
//
// Errors: kInvalidArgument.
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/text/json_record.h"

namespace tusk::databases::debezium {

struct FieldType {
  enum class Encoding : uint8_t {
    kBoolean,
    kNumber,
    kString,
    kBytes,
    kDecimal,
    kScaledDecimal,
    kDays,
    kTime,
    kTimestamp,
    kZoned
  };

  std::string name{};
  // Tusk's type, without the brackets of an array.
  std::string type{};
  Encoding encoding = Encoding::kString;
  // The decimals of a kDecimal, or of the seconds in a kTime or kTimestamp.
  int scale = 0;
  bool is_array = false;
};
using FieldTypes = std::vector<FieldType>;

// The members of a JSON object. Anything else has none.
class JsonObjectView {
 public:
  explicit JsonObjectView(const text::JsonText& object);
  // A member that is missing is null.
  text::JsonText Get(std::string_view name) const;
  // Returns the content of a string, the text of another value, and an empty text for null.
  std::string Content(std::string_view name) const;
  const std::vector<std::pair<std::string, text::JsonText>>& members() const { return members_; }

 private:
  std::vector<std::pair<std::string, text::JsonText>> members_;
};

// Returns the columns of an envelope's schema.
Result<FieldTypes> FieldsOfEnvelope(const text::JsonText& schema);

// Parses `items (id integer, price numeric(10,2)); other (...)`, and returns by table what Debezium's defaults make of these types.
Result<std::map<std::string, FieldTypes>> ParseDeclaredTables(std::string_view text);

// Whether Debezium has written its placeholder, because an update left a large value alone.
bool IsUnavailableValue(const FieldType& field, const text::JsonText& value);

// Returns PostgreSQL's text for a value that is not null.
Result<std::string> FieldText(const FieldType& field, const text::JsonText& value);

}  // namespace tusk::databases::debezium
