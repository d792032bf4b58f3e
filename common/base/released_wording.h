// Releases up to e6dcc41b send and store a failure without its reason. This is the only place that infers one from a message.
//
// Their clients still look for these words in today's messages, so the messages keep them.
// Thread: pure function.
#pragma once

#include <string>

#include "common/base/status.h"

namespace tusk {

Status StatusOfReleasedWording(Code code, std::string message);

}  // namespace tusk
