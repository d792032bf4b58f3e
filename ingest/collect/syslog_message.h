// Where messages of syslog end in the bytes of a TCP connection: behind as many as a number before them says, or at a line end or zero.
//
// Source: RFC 6587, 3.4. Thread: a pure function.
#pragma once

#include <optional>
#include <string_view>

namespace tusk::collect {

// Takes the first message away from `bytes`; nothing: it is not whole yet. One that is longer than a record may be is cut.
// `is_end`: no more bytes will come, and the rest is a message.
std::optional<std::string_view> TakeSyslogMessage(std::string_view* bytes, bool is_end);

}  // namespace tusk::collect
