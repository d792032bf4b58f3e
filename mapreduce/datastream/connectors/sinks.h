// The built-in sinks: text files, standard output, HTTP, and one that discards its records.
//
//   stream.To(TextFiles("/alerts", {.bytes = 1 << 20, .interval = 1h}));
//   stream.To(TextFiles("/clicks", {.interval = 1min, .join = true}));   // each minute a whole file, and no million of them in two years
//   stream.To(StandardOutput());                                   // of the driver's attempt: tusk stream logs
//   stream.To(Nowhere());                                          // counts them, for measurements
//   stream.To(HttpPost("https://alerts.example.com/new", {.headers = {{"Authorization", "Bearer ..."}}}));
// An HTTP sink gets each record as the body of a POST with the header Idempotency-Key: STREAM/OUTPUT/BATCH/NUMBER, until it answers 2xx; after a
// failure the same record comes again under the same key. A record that gets a status such as 400 is rejected (ExternalSink::reject).
// Thread: the driver's.
#pragma once

#include <chrono>
#include <map>
#include <string>

#include "mapreduce/datastream/output.h"
#include "mapreduce/datastream/runtime/driver.h"

namespace tusk::stream {

// When a file of an output is complete, and the next one begins.
struct Rolling {
  uint64_t bytes = 128 << 20;
  std::chrono::milliseconds interval = std::chrono::hours(24);
  // Files that were complete before they had so many bytes become one when they have them together, or are 1000. Not for folders of which another stream
  // takes each file once.
  bool join = false;
};
inline OutputSpec TextFiles(std::string folder, Rolling rolling) {
  OutputSpec spec{"files",
                  {{"folder", std::move(folder)},
                   {"roll_bytes", std::to_string(rolling.bytes)},
                   {"roll_ms", std::to_string(rolling.interval.count())}}};
  if (rolling.join) spec.options.emplace("join", "");
  return spec;
}
inline OutputSpec TextFiles(std::string folder) { return {"files", {{"folder", std::move(folder)}}}; }
inline OutputSpec StandardOutput() { return {"stdout"}; }
inline OutputSpec Nowhere() { return {"none"}; }

struct HttpOptions {
  // Sent with each request. They appear neither in the stream's log nor in its status.
  std::map<std::string, std::string> headers{};
  // For https: a PEM file, on the machines of the cluster, with the certificates to trust instead of the system's.
  std::string ca_file{};
};
inline OutputSpec HttpPost(std::string url) { return {"http", {{"url", std::move(url)}}, true}; }
OutputSpec HttpPost(std::string url, const HttpOptions& options);

SinkFactory MakeSinkFactory(std::string stream);

// Programs written for earlier releases use this name.
inline SinkFactory MakeReceiverFor(std::string stream) { return MakeSinkFactory(std::move(stream)); }

}  // namespace tusk::stream
