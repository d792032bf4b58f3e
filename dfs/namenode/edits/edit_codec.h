// An edit as the payload of a log entry: a Cap'n Proto message in its flat form.
//
// Thread: pure functions.
#pragma once

#include <capnp/message.h>

#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "common/base/status.h"
#include "coordination/log/log.h"
#include "dfs/namenode/edits/edit.capnp.h"

namespace tusk::dfs::namenode {

// Edits of any other version are refused.
inline constexpr uint16_t kEditVersion = 2;

std::vector<std::byte> EncodeEdit(capnp::MessageBuilder& edit);

using EditVisitor = std::function<void(edit::Edit::Reader edit)>;
// Checks the payload of entry `index` while `visit` reads it. kCorruption: it is not an edit of a known version.
Status VisitEdit(coordination::LogIndex index, std::span<const std::byte> payload, const EditVisitor& visit);

}  // namespace tusk::dfs::namenode
