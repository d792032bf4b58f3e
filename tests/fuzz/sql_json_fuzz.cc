// Texts of json, jsonb and bytea values. The normal form of jsonb is stable, contains itself and is accepted by another parser, and
// bytes survive each of their encodings.
#include <glog/logging.h>

#include <boost/json.hpp>

#include "common/base/utf8.h"
#include "sqlgateway/values/strings/binary_strings.h"
#include "sqlgateway/values/strings/json_functions.h"
#include "sqlgateway/values/strings/jsonb.h"
#include "sqlgateway/values/strings/jsonb_changes.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {R"({"b": [1, -0.0, 1.50e-3, 2E+2], "a": {"": null, "ab": true}, "\u0062": false})",
          R"([ "\ud83d\udc18\n\/", [[], {}], {"a": 1, "a": [null]} ])", "\\xdead beef", "a\\\\b\\000\\377", "YWJj\nYQ=="};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace strings = tusk::sql::strings;
  const std::string_view text = tusk::fuzz::View(data, size);
  for (const std::string_view format : {"base64", "escape", "hex"}) {
    CHECK(*strings::Decode(*strings::Encode(text, format), format) == text) << format;
    if (const auto bytes = strings::Decode(text, format); bytes.ok()) CHECK_LE(bytes->size(), size);
  }
  if (const auto bytes = strings::ParseBytea(text); bytes.ok()) {
    std::string written;
    strings::AppendBytea(*bytes, &written);
    CHECK(*strings::ParseBytea(written) == *bytes) << text;
  }

  if (!tusk::IsUtf8(text)) return 0;
  const auto normal = strings::NormalizeJsonb(text);
  if (!normal.ok()) return 0;
  CHECK_EQ(*strings::NormalizeJsonb(*normal), *normal) << text;
  boost::system::error_code error;
  boost::json::parse_options options;
  options.max_depth = strings::kMaxJsonDepth;
  boost::json::parse(*normal, error, {}, options);
  CHECK(!error) << text;

  const auto document = strings::JsonDocument::Parse(*normal);
  const strings::JsonNode& root = document->root();
  CHECK(strings::JsonbContains(root, root)) << text;
  CHECK_EQ(*strings::NormalizeJsonb(strings::PrettyJsonb(root)), *normal) << text;
  const auto stripped = strings::NormalizeJsonb(strings::StripJsonNulls(root));
  const auto stripped_document = strings::JsonDocument::Parse(*stripped);
  CHECK(strings::JsonbContains(root, stripped_document->root())) << text;
  CHECK_EQ(strings::JsonbSortKey(root) == strings::JsonbSortKey(stripped_document->root()), *stripped == *normal) << text;

  const std::optional<std::string_view> path[] = {"1", "0"};
  if (const auto assigned = strings::ChangeJsonb(root, path, strings::JsonbChange::kAssign, "42"); assigned.ok()) {
    const auto changed = strings::JsonDocument::Parse(*assigned);
    CHECK_EQ(strings::FindJsonPath(changed->root(), path)->text, "42") << text;
  }
  return 0;
}
