// Gets a page from a daemon, such as the log of an attempt, and turns the HTTP status into a Status.
//
// Limits: 64 MiB of body, and 20 s or `patience` without a byte.
// Thread: any; it blocks.
#pragma once

#include <chrono>
#include <string>

#include "common/base/result.h"

namespace tusk::mr {

// `url`: "http://host:port/path". kNotFound: the server says 404; its own sentence is the message. So it is
// with kPermissionDenied for 403 and with kAborted for 410.
Result<std::string> HttpGet(const std::string& url);
Result<std::string> HttpGetWithin(const std::string& url, std::chrono::milliseconds patience);

}  // namespace tusk::mr
