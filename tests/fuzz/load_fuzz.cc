// What `tusk ingest load` reads: JSON lines, CSV in any form, and its state.
#include <glog/logging.h>

#include <boost/json/parse.hpp>
#include "ingest/load/load_state.h"
#include "ingest/load/row_splitter.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

using namespace sql::load;

std::vector<std::string> Seeds() {
  return {"{\"a\":1}\r\n\n{\"b\":\"x\"}", "Title;\n\na;b;c;d;\n\"x;\"\"\n\";1.234,5;31.12.2026;t;\r\ny;(7,25);1.2.2026 12:30;;\n",
          "sep=,\rb, c\r\"1,234.5\", 01/13/2026\r\u22125, 12/01/2026\r", "b\n1,5\n\"\"\n",
          EncodeLoadState({"0a", "projects/p/datasets/s/tables/t/streams/1", LoadState::Phase::kCommitting})};
}

std::string LoadedInPieces(std::string_view text, const ReadOptions& options, size_t piece) {
  using enum sql::StreamColumn::Kind;
  RowSplitter splitter({{"a", kText}, {"b", kNumber}, {"c", kDay}, {"d", kOther}}, options, 64);
  std::string all;
  for (size_t at = 0; at <= text.size(); at += piece) {
    splitter.Append(text.substr(at, piece), at + piece > text.size());
    for (auto row = splitter.Next(); !row.ok() || *row; row = splitter.Next()) {
      all += std::to_string(splitter.line());
      if (!row.ok()) return all + row.status().message();
      all += **row;
      boost::json::error_code error;
      CHECK(options.format != "csv" || boost::json::parse(**row, error).is_object()) << **row;
    }
  }
  return all;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  const std::string_view text = View(data, size);
  for (const ReadOptions& options :
       {ReadOptions{}, {.format = "csv", .ignores_unknown_fields = true}, {.format = "csv", .has_header = false}})
    CHECK_EQ(LoadedInPieces(text, options, size + 1), LoadedInPieces(text, options, 3 + size / 16))
        << "it depends on how the text arrives";
  if (const auto state = DecodeLoadState(text); state.ok()) CHECK_EQ(EncodeLoadState(*state), text);
  return 0;
}
