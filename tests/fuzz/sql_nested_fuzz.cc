// Arrays, records and uuids. A value that is accepted survives being written and read again.
#include <glog/logging.h>

#include <span>

#include "sqlgateway/values/protocol/value_bytes.h"
#include "sqlgateway/values/types/array_text.h"
#include "sqlgateway/values/types/record_text.h"
#include "sqlgateway/values/types/uuid_text.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

namespace types = sql::types;
using Parts = std::span<const std::optional<std::string>>;
constexpr uint32_t kTextOid = 25;

void AppendArrayLevel(std::span<const size_t> lengths, Parts elements, std::string* out) {
  if (lengths.empty()) {
    const size_t begin = out->size();
    *out += elements[0].value_or("NULL");
    if (elements[0]) types::QuoteArrayElement(begin, out);
    return;
  }
  const size_t stride = elements.size() / lengths[0];
  for (size_t i = 0; i < lengths[0]; ++i) {
    *out += i == 0 ? '{' : ',';
    AppendArrayLevel(lengths.subspan(1), elements.subspan(i * stride, stride), out);
  }
  *out += '}';
}

std::string ArrayAsText(const types::ArrayElements& array) {
  std::string text = array.elements.empty() ? "{}" : "";
  if (text.empty()) AppendArrayLevel(array.lengths, array.elements, &text);
  return text;
}

std::string ArrayAsBinary(const types::ArrayElements& array) {
  std::string bytes;
  types::AppendArrayHeader(array.lengths, true, kTextOid, &bytes);
  for (const auto& element : array.elements) {
    const size_t offset = sql::BeginValue(&bytes);
    bytes += element.value_or("");
    if (element) sql::EndValue(offset, &bytes);
  }
  return bytes;
}

void CheckArray(const Result<types::ArrayElements>& array) {
  if (!array.ok()) return;
  size_t count = array->lengths.empty() ? 0 : 1;
  for (const size_t length : array->lengths) count *= length;
  CHECK_EQ(count, array->elements.size());
  CHECK(types::ParseArrayText(ArrayAsText(*array)).value() == *array);
  CHECK(types::ParseArrayBinary(ArrayAsBinary(*array), kTextOid).value() == *array);
}

std::string RecordAsText(Parts fields) {
  std::string text;
  for (const auto& field : fields) {
    text += text.empty() ? '(' : ',';
    const size_t begin = text.size();
    text += field.value_or("");
    if (field) types::QuoteRecordField(begin, &text);
  }
  return text + ")";
}

}  // namespace

std::vector<std::string> Seeds() {
  const types::ArrayElements array{{2, 2}, {"a b", std::nullopt, "", "\\\"null"}};
  return {ArrayAsText(array), ArrayAsBinary(array), "[1:2]={ O'Neil , \\NULL}", RecordAsText(Parts(array.elements).first(3)),
          "{a0eebc99-9c0b4ef8-bb6d-6bb9bd380a11}"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace types = tusk::sql::types;
  const std::string_view text = tusk::fuzz::View(data, size);
  tusk::fuzz::CheckArray(types::ParseArrayText(text));
  tusk::fuzz::CheckArray(types::ParseArrayBinary(text, tusk::fuzz::kTextOid));
  if (const auto fields = types::ParseRecordText(text, 3); fields.ok())
    CHECK(types::ParseRecordText(tusk::fuzz::RecordAsText(*fields), 3).value() == *fields) << text;
  if (const auto uuid = types::ParseUuid(text); uuid.ok()) {
    std::string written;
    types::AppendUuid(*uuid, &written);
    CHECK(types::ParseUuid(written).value() == *uuid) << text;
  }
  return 0;
}
