#include "dfs/s3/calls/keep_alive.h"

#include <glog/logging.h>

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <span>
#include <string_view>
#include <utility>

#include "dfs/s3/wire/xml_writer.h"

namespace tusk::dfs::s3gateway {
namespace {

// AWS's SDK for C++ has the least patience. It gives up after three seconds with less than a byte per second.
constexpr std::chrono::milliseconds kLongestSilence{2000}, kBlankInterval{500};

Status SendText(http::Exchange& exchange, std::string_view text) { return exchange.Write(std::as_bytes(std::span(text))); }

}  // namespace

void KeepAlive::Start() {
  CHECK(!thread_.joinable() && !lacks_document_);
  thread_ = std::jthread([this](const std::stop_token& stop) { SendBlanks(stop); });
}

bool KeepAlive::Stop() {
  thread_.request_stop();
  if (thread_.joinable()) thread_.join();
  return lacks_document_;
}

Status KeepAlive::Answer(http::Response response) {
  CHECK(response.body.starts_with(kXmlDeclaration));
  const bool has_begun = Stop();
  if (!has_begun) return exchange_.Answer(std::move(response));
  lacks_document_ = false;
  return SendText(exchange_, std::string_view(response.body).substr(kXmlDeclaration.size()));
}

void KeepAlive::SendBlanks(const std::stop_token& stop) {
  std::mutex mutex;
  std::condition_variable_any wake;
  std::unique_lock lock(mutex);
  const auto stops_within = [&](std::chrono::milliseconds time) {
    return wake.wait_for(lock, stop, time, [&] { return stop.stop_requested(); });
  };
  if (stops_within(kLongestSilence)) return;
  lacks_document_ = true;
  // XML allows no blank before its declaration.
  Status sent = exchange_.Begin({.content_type = "application/xml"}, std::nullopt);
  if (sent.ok()) sent = SendText(exchange_, kXmlDeclaration);
  while (sent.ok() && !stops_within(kBlankInterval)) sent = SendText(exchange_, " ");
}

}  // namespace tusk::dfs::s3gateway
