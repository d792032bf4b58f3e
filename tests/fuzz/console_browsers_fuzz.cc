// The queries of the console's browsers and of the search for jobs, and the bytes that the browsers show.
#include <glog/logging.h>

#include <boost/json.hpp>

#include "cluster/console/operations/row_browser.h"
#include "cluster/console/operations/znode_browser.h"
#include "common/http/url.h"
#include "common/text/hex.h"
#include "mapreduce/jobtracker/web/job_search.h"
#include "tablets/model/limits.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

class RepeatedRow final : public tablets::Scanner {
 public:
  explicit RepeatedRow(const std::string& bytes) : row_{bytes, {{"f", bytes, 0, bytes}}} {}
  Result<bool> Next(tablets::Row* row) override {
    *row = row_;
    return true;
  }

 private:
  const tablets::Row row_;
};

void CheckRowBrowser(const http::Request& request, const std::string& key) {
  const auto query = console::ParseRowQuery(request);
  if (!query.ok()) return;
  RepeatedRow scanner(key);
  const auto page = boost::json::parse(console::RowPageJson(*query, scanner).value());
  CHECK_LE(page.at("rows").as_array().size(), 50u);
  http::Request next;
  next.query = {{"table", "t"}, {"start", std::string(page.at("next_start").as_string())}};
  CHECK_EQ(console::ParseRowQuery(next).value().scan.ranges.at(0).start, key);
}

void CheckZnodeBrowser(http::Request request, const std::string& bytes) {
  if (request.path != "/") request.headers["x-znode-login"] = request.path;
  const auto query = console::ParseZnodeQuery(request);
  if (!query.ok()) return;
  boost::json::parse_options options;
  options.allow_invalid_utf8 = true;
  const auto znode = boost::json::parse(console::ZnodeJson(*query, {.data = bytes, .children = {bytes}}).value(), {}, options);
  CHECK(text::FromHex(znode.at("data_hex").as_string()) == bytes);
}

void CheckJobSearch(http::Request request) {
  const auto search = mr::jobtracker::ParseJobSearch(request);
  if (!search.ok()) return;
  CHECK_EQ(JobSearchForm(*search).find("<img"), std::string::npos);
  request.query = http::ParseTarget("/" + JobSearchQuery(*search, search->page)).value().query;
  const auto again = mr::jobtracker::ParseJobSearch(request).value();
  CHECK(again.text == search->text && again.user == search->user && again.state == search->state && again.page == search->page);
}

}  // namespace

std::vector<std::string> Seeds() {
  return {"/?table=t&prefix=a&start=" + http::PercentEncode(tablets::EscapeBytes("a\\\xFF"), ""), "/?table=t&row=a&offset=50",
          "/ann:secret?path=/a/&filter=a&start=b", "/" + mr::jobtracker::JobSearchQuery({"<img>", "<img>", "failed"}, 2)};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string text(reinterpret_cast<const char*>(data), size);
  const auto target = tusk::http::ParseTarget(text);
  if (!target) return 0;
  const tusk::http::Request request{"GET", target->path, target->query, {}, "", ""};
  const std::string bytes = text.substr(0, tusk::tablets::kMaxRowKeyBytes);
  tusk::fuzz::CheckRowBrowser(request, bytes);
  tusk::fuzz::CheckZnodeBrowser(request, bytes);
  tusk::fuzz::CheckJobSearch(request);
  return 0;
}
