// Messages of a Python worker: any bytes are refused, or are parts and columns that are written as the same bytes again.
#include <glog/logging.h>

#include "python/bridge/message.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  python::Column keys;
  for (const char* key : {"to", "", "be"}) keys.Add(key);
  const python::Numbers fetch = {python::kFetch, 0}, failure = {python::kFailure};
  return {python::EncodeMessage({python::BytesOf(fetch), python::BytesOf(keys.sizes), keys.bytes}).substr(sizeof(int64_t)),
          python::EncodeMessage({python::BytesOf(failure), "map(parse) failed"}).substr(sizeof(int64_t))};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace python = tusk::python;
  const std::string_view body = tusk::fuzz::View(data, size);
  python::Parts parts;
  if (!python::ReadParts(body, &parts)) return 0;
  CHECK(python::EncodeMessage(parts).substr(sizeof(int64_t)) == body);
  for (size_t i = 0; i + 1 < parts.size(); ++i) {
    python::Parts values;
    if (!python::ReadColumn(parts[i], parts[i + 1], &values)) continue;
    python::Column again;
    for (const std::string_view value : values) again.Add(value);
    CHECK(python::BytesOf(again.sizes) == parts[i] && again.bytes == parts[i + 1]);
  }
  return 0;
}
