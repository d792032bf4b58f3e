// The receiver of an HTTP output that keeps each record once, by its key, whenever it is killed.
//
// Thread: main.
#pragma once

#include <cstdint>
#include <string>

namespace tusk::stream {

inline constexpr uint16_t kReceiverPort = 8000;
inline std::string ReceiverUrl(const std::string& host) { return "http://" + host + ":" + std::to_string(kReceiverPort) + "/"; }

// Until it is killed. `path`: where it keeps KEY RECORD, a line each.
int Receive(const std::string& host, const std::string& path);
// The records, a line each, in the order in which they came; the file goes.
std::string TakeReceived(const std::string& path);

}  // namespace tusk::stream
