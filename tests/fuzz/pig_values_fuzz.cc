// What Pig's loaders read: fields of every type as text and as JSON, records of CSV, and the file .pig_schema.
#include <glog/logging.h>

#include <cmath>
#include <set>

#include "common/base/utf8.h"
#include "common/java/float_text.h"
#include "common/text/encoding.h"
#include "sqlgateway/tools/pig/runtime/datum.h"
#include "sqlgateway/tools/pig/runtime/schema_file.h"
#include "sqlgateway/tools/pig/runtime/storage.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using namespace sql::pig;

Schema FuzzedTypes() {
  Schema types;
  for (const TypeKind kind : {TypeKind::kBoolean, TypeKind::kInt, TypeKind::kLong, TypeKind::kFloat, TypeKind::kDouble,
                              TypeKind::kDatetime, TypeKind::kChararray, TypeKind::kTuple, TypeKind::kBag, TypeKind::kMap}) {
    types.push_back({.name = "a", .type = kind});
  }
  const Field pair{.type = TypeKind::kTuple,
                   .children = {{.name = "n", .type = TypeKind::kInt}, {.name = "m", .type = TypeKind::kMap}}};
  const Field bag{.type = TypeKind::kBag, .children = {pair}};
  types.insert(types.end(),
               {pair, bag, {.type = TypeKind::kMap, .children = {bag}}, {.type = TypeKind::kTuple, .children = {bag, pair}}});
  return types;
}

// The engine's vectors are filled on the strength of these rules.
void CheckShape(const Datum& datum, const Field& type) {
  if (datum.is_null) return;
  const bool has_fields = type.type == TypeKind::kTuple && !type.children.empty(), is_map = type.type == TypeKind::kMap;
  if (has_fields) CHECK_EQ(datum.items.size(), type.children.size());
  if (is_map) CHECK_EQ(datum.items.size() % 2, 0u);
  CHECK(IsUtf8(datum.text));
  std::set<std::string> keys;
  for (size_t i = 0; i < datum.items.size(); ++i) {
    const Datum& item = datum.items[i];
    if (is_map && i % 2 == 0) {
      CHECK(!item.is_null && keys.insert(item.text).second);
    } else {
      CheckShape(item, has_fields ? type.children[i] : ElementOf(type));
    }
  }
}

void CheckRecords(std::string_view input) {
  std::vector<std::string_view> fields;
  SplitDelimited(input, ',', SIZE_MAX, &fields);
  std::string joined, quoted;
  for (const std::string_view field : fields) {
    joined.append(field) += ',';
    quoted += '"';
    for (const char c : field) quoted.append(c == '"' ? 2 : 1, c);
    quoted += "\",";
  }
  CHECK_EQ(joined, std::string(input) + ",");
  quoted.pop_back();
  std::string buffer;
  std::vector<std::string_view> unquoted;
  CHECK(SplitCsv(quoted, ',', &buffer, &unquoted) && unquoted == fields);
  SplitCsv(input, ',', &buffer, &unquoted);
}

}  // namespace

std::vector<std::string> Seeds() {
  return {"-2147483648",
          " 12L",
          "1.5E-4f",
          "0x1.8p3",
          "true",
          "2020-01-02T03:04:05.678+02:00",
          "{(1,[a#b]),(,[])}",
          "[k#{(1,[é#(2)])},k#]",
          "({(1,[])},(2,[a#1]))",
          R"({"n":[{"n":1,"m":{"a":"\u00e9"}},2],"m":[3,{}]})",
          "a,\"b\"\"\",c\"d",
          SchemaFileText(FuzzedTypes())};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  const std::string input = tusk::text::ReplaceInvalidUtf8(View(data, size));
  CHECK(tusk::IsUtf8(input));
  CHECK_EQ(input == View(data, size), tusk::IsUtf8(View(data, size)));
  static const Schema kTypes = FuzzedTypes();
  const auto json = tusk::text::ParseJsonValue(input);
  for (const Field& type : kTypes) {
    Losses losses;
    const Datum datum = ParseDatum(input, type, CastFrom::kBytearray, &losses);
    CheckShape(datum, type);
    if (datum.is_null && !input.empty() && !input.starts_with('}'))
      CHECK_GT(losses.values, 0u) << "a value was lost without a warning";
    if (json.ok()) CheckShape(DatumOfJson(*json, type, &losses), type);
  }
  if (const auto number = ParseDouble(input); number && !std::isnan(*number))
    CHECK(ParseDouble(tusk::java::FloatText(*number)) == number);
  if (const auto number = ParseLong(input, CastFrom::kChararray))
    CHECK(ParseLong(std::to_string(*number), CastFrom::kBytearray) == number);
  CheckRecords(input);
  if (const auto schema = ParseSchemaFile(input); schema.ok())
    CHECK_EQ(SchemaFileText(*ParseSchemaFile(SchemaFileText(*schema))), SchemaFileText(*schema));
  return 0;
}
