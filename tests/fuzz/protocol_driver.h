// Plays the connection of a served protocol, and checks that nothing is left of its calls afterwards.
//
// Thread: one.
#pragma once

#include <glog/logging.h>

#include <memory>

#include "common/serve/protocol.h"

namespace tusk::fuzz {

// The input arrives in pieces of this size. Returns all output.
inline std::string Converse(const std::function<std::shared_ptr<serve::Protocol>(serve::Link)>& open, std::string_view input,
                            size_t piece_bytes) {
  asio::io_context loop;
  serve::CallResources resources(1 << 30, 4);
  std::shared_ptr<serve::Protocol> protocol = open({loop, resources, "127.0.0.1", [] {}});
  std::string output;
  const auto settle = [&] {
    for (bool has_moved = true; has_moved;) {
      loop.restart();
      has_moved = loop.poll() > 0;
      std::string piece;
      protocol->TakeOutput(&piece);
      has_moved = has_moved || !piece.empty();
      output += piece;
    }
  };
  for (size_t at = 0; at < input.size() && protocol->WantsInput() && !protocol->IsFinished(); at += piece_bytes) {
    protocol->Receive(input.substr(at, piece_bytes));
    settle();
  }
  protocol->Close();
  while (resources.running_tasks() > 0) {
    loop.restart();
    loop.poll();
  }
  const std::weak_ptr<serve::Protocol> left = std::exchange(protocol, nullptr);
  CHECK(left.expired());
  CHECK_EQ(resources.memory().reserved_bytes(), 0U);
  return output;
}

}  // namespace tusk::fuzz
