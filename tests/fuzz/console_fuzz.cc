// What the console reads from browsers and daemons: the cookie with the user's name, metrics, lists of streams, and pages.
#include <glog/logging.h>

#include <boost/json.hpp>

#include "cluster/console/rates/readings.h"
#include "cluster/console/web/frame.h"
#include "common/http/page_frame.h"
#include "common/http/url.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  observe::Metrics metrics;
  metrics.Counter("tusk_ingest_rows_total", "Rows.", {{"table", "a b"}}).Increment(3);
  return {"a=b; tusk_user=" + http::PercentEncode("zo\xC3\xAB", ""), metrics.Text(),
          R"({"streams":[{"id":"job_1","name":"a","user":"ann","records":5,"lag_ms":1e300}]})",
          R"({"subscriptions":[{"name":"s","state":"running","lag_ms":12}]})",
          http::FramePage({.title = "Jobs"}, "<a href=\"http://node1:50060/\">node1</a>")};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk;  // NOLINT(google-build-using-namespace)
  const std::string text(reinterpret_cast<const char*>(data), size);
  const auto caller = console::IdentifyCaller({"GET", "/", {}, {{"cookie", text}}, "", ""}, {{}, "dr.who", "tusk"}, 0);
  if (caller.ok()) CHECK(net::CheckUserName(caller->user).ok());

  std::vector<console::Reading> readings;
  for (const char* path : {"/metrics", "/streams.json", "/status.json"})
    console::AddReadings({"ingest", "ingest", "ingest", {}}, path, text, &readings);
  console::RateHistory history;
  history.Add(0, 0, readings);
  history.Add(1'000, 1'000, readings);
  boost::json::parse_options options;
  options.allow_invalid_utf8 = true;
  const auto rates =
      boost::json::parse(history.ToJson({"ingest_rows", "stream_lag", "subscription_lag"}, {"", true}), {}, options);
  for (const auto& series : rates.at("series").as_array()) CHECK_EQ(series.at("values").as_array().size(), 2u);

  const std::string page = console::AdoptPage(text, "/daemons/a", "/jobs", {.user = "ann"});
  CHECK(page.empty() || page.find("<header class=console") != std::string::npos);
  return 0;
}
