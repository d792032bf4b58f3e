// Inputs that are messages of the request channel: read as a server or a client reads them. Thread: any.
#pragma once

#include <kj/exception.h>

#include <cstring>
#include <string>
#include <string_view>
#include <utility>

#include "common/rpc/message.h"

namespace tusk::fuzz {

inline kj::Array<capnp::word> Words(std::string_view input) {
  auto words = kj::heapArray<capnp::word>(input.size() / sizeof(capnp::word));
  if (words.size() > 0) std::memcpy(words.begin(), input.data(), words.size() * sizeof(capnp::word));
  return words;
}

// Gives the message to `use`. A pointer that leads nowhere throws kj::Exception, which the channel turns into an error.
template <class T, class Use>
void ReadMessage(std::string_view input, Use use) {
  const auto raw = rpc::RawMessage::FromWords(Words(input));
  if (!raw.ok()) return;
  try {
    use(raw->reader().getRoot<T>());
  } catch (const kj::Exception&) {
  }
}

// The bytes of a message that `fill` fills.
template <class T, class Fill>
std::string WriteMessage(Fill fill) {
  capnp::MallocMessageBuilder message;
  fill(message.initRoot<T>());
  const auto words = capnp::messageToFlatArray(message);
  const auto bytes = words.asChars();
  return {bytes.begin(), bytes.size()};
}

}  // namespace tusk::fuzz
