#include "python/bridge/message.h"

#include <algorithm>
#include <cstring>

namespace tusk::python {

std::string EncodeMessage(const Parts& parts) {
  Numbers head = {static_cast<int64_t>((parts.size() + 1) * sizeof(int64_t)), static_cast<int64_t>(parts.size())};
  for (const std::string_view part : parts) {
    head.push_back(static_cast<int64_t>(part.size()));
    head.front() += head.back();
  }
  std::string message(BytesOf(head));
  message.reserve(static_cast<size_t>(head.front()) + sizeof(int64_t));
  for (const std::string_view part : parts) message.append(part);
  return message;
}

bool ReadParts(std::string_view body, Parts* parts) {
  uint64_t count = 0;
  if (body.size() < sizeof count) return false;
  std::memcpy(&count, body.data(), sizeof count);
  body.remove_prefix(sizeof count);
  if (count > body.size() / sizeof count) return false;
  return ReadColumn(body.substr(0, count * sizeof count), body.substr(count * sizeof count), parts);
}

bool ReadNumbers(std::string_view part, Numbers* numbers) {
  if (part.size() % sizeof(int64_t) != 0) return false;
  numbers->resize(part.size() / sizeof(int64_t));
  std::ranges::copy(part, reinterpret_cast<char*>(numbers->data()));
  return true;
}

bool ReadColumn(std::string_view sizes, std::string_view bytes, Parts* values) {
  Numbers all;
  if (!ReadNumbers(sizes, &all)) return false;
  values->clear();
  values->reserve(all.size());
  for (const int64_t size : all) {
    if (static_cast<uint64_t>(size) > bytes.size()) return false;
    values->push_back(bytes.substr(0, static_cast<size_t>(size)));
    bytes.remove_prefix(values->back().size());
  }
  return bytes.empty();
}

}  // namespace tusk::python
