#include "mapreduce/jobtracker/state/counter_codec.h"

#include "common/base/byte_codec.h"

namespace tusk::mr::jobtracker {

std::string CounterCodec::Pack(const Counters& counters) {
  ByteWriter out;
  for (const auto& [name, value] : counters) {
    const auto [known, is_new] = numbers_.try_emplace(name, names_.size());
    if (is_new) names_.push_back(name);
    out.Number(known->second);
    out.Signed(value);
  }
  return out.Take();
}

Counters CounterCodec::Unpack(std::string_view packed) const {
  Counters counters;
  for (ByteReader in(packed); in.left() > 0;) {
    const std::string& name = names_.at(in.Number());
    counters.emplace_hint(counters.end(), name, in.Signed());
  }
  return counters;
}

}  // namespace tusk::mr::jobtracker
