#include "cluster/console/operations/row_browser.h"

#include <gmock/gmock.h>

namespace tusk::console {
namespace {

class FailingScanner final : public tablets::Scanner {
 public:
  explicit FailingScanner(size_t value_bytes) : value_bytes_(value_bytes) {}
  Result<bool> Next(tablets::Row* row) override {
    if (++rows_ > 10) return Unavailable("the server has gone");
    *row = {std::to_string(rows_), {{"f", "q", 0, std::string(value_bytes_, 'v')}}};
    return true;
  }

 private:
  const size_t value_bytes_;
  int rows_ = 0;
};

Result<std::string> PageOfValues(size_t value_bytes) {
  FailingScanner scanner(value_bytes);
  return RowPageJson(ParseRowQuery({"GET", "/", {{"table", "t"}}, {}, "", ""}).value(), scanner);
}

TEST(RowBrowser, ReportsAScanThatFailsAfterSomeRows) { EXPECT_EQ(PageOfValues(1).status().code(), Code::kUnavailable); }

TEST(RowBrowser, EndsAPageOfHugeValuesEarly) {
  const std::string page = PageOfValues(9 << 20).value();
  EXPECT_LT(page.size(), 2000u);
  EXPECT_THAT(page, testing::HasSubstr(R"("next_start":"3")"));
}

}  // namespace
}  // namespace tusk::console
