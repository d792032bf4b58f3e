#include "dfs/namenode/edits/edit_codec.h"

#include <capnp/serialize.h>
#include <kj/io.h>

#include <cstdint>
#include <cstring>
#include <string>

namespace tusk::dfs::namenode {
namespace {

// Applying reads the lists of a publish a few times. A message of loops and empty elements, which could be walked for ever, ends
// at this limit.
capnp::ReaderOptions EditLimits(size_t words) {
  capnp::ReaderOptions options;
  options.traversalLimitInWords = words * 32 + size_t{64} * 1024;
  return options;
}

Status BadEdit(coordination::LogIndex index, const std::string& what) {
  return Corruption("entry " + std::to_string(index) + " of the NameNode's log " + what);
}

}  // namespace

std::vector<std::byte> EncodeEdit(capnp::MessageBuilder& edit) {
  const auto segments = edit.getSegmentsForOutput();
  std::vector<std::byte> bytes(capnp::computeSerializedSizeInWords(segments) * sizeof(capnp::word));
  if (segments.size() == 1) {  // The table of segments is then a single word.
    const uint64_t table = uint64_t{segments[0].size()} << 32;
    std::memcpy(bytes.data(), &table, sizeof table);
    std::memcpy(bytes.data() + sizeof table, segments[0].begin(), segments[0].size() * sizeof(capnp::word));
  } else {
    kj::ArrayOutputStream out(kj::arrayPtr(reinterpret_cast<kj::byte*>(bytes.data()), bytes.size()));
    capnp::writeMessage(out, segments);
  }
  return bytes;
}

Status VisitEdit(coordination::LogIndex index, std::span<const std::byte> payload, const EditVisitor& visit) {
  if (payload.empty() || payload.size() % sizeof(capnp::word) != 0) return BadEdit(index, "is not an edit");
  auto words = kj::arrayPtr(reinterpret_cast<const capnp::word*>(payload.data()), payload.size() / sizeof(capnp::word));
  kj::Array<capnp::word> aligned;
  if (reinterpret_cast<uintptr_t>(payload.data()) % sizeof(capnp::word) != 0) {
    aligned = kj::heapArray<capnp::word>(words.size());
    std::memcpy(aligned.asBytes().begin(), payload.data(), payload.size());
    words = aligned;
  }
  try {
    capnp::FlatArrayMessageReader reader(words, EditLimits(words.size()));
    const auto edit = reader.getRoot<edit::Edit>();
    if (edit.getVersion() != kEditVersion) {
      return BadEdit(index, "has version " + std::to_string(edit.getVersion()) + "; this program knows version " +
                                std::to_string(kEditVersion) + ": start the one that wrote it");
    }
    visit(edit);
  } catch (const kj::Exception& e) {
    return BadEdit(index, "cannot be read: " + std::string(e.getDescription().cStr()));
  }
  return OkStatus();
}

}  // namespace tusk::dfs::namenode
