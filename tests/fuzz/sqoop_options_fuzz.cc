// Command lines of `tusk sqoop import`, one word a line: they are refused, or name one source and a host that is no socket.
#include <glog/logging.h>

#include "ingest/databases/options.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {
      "--connect\njdbc:postgresql://db:5433/shop?sslmode=require\n--table\nt\n--hive-import\n-m\n8\n--map-column-hive\na=text",
      "--connect=jdbc:postgresql://[::1]/"
      "d\n-e\nq\n--m\n1\n--hive-import\n--hive-table\nt\n--incremental\nappend\n--check-column\nc"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using tusk::databases::SplitList;
  const auto options = tusk::databases::ParseImportOptions(SplitList(std::string(tusk::fuzz::View(data, size)), '\n'));
  if (!options.ok()) {
    CHECK(options.status().code() == tusk::Code::kInvalidArgument) << options.status();
    return 0;
  }
  CHECK(options->connections >= 1 && options->table.empty() != options->query.empty());
  const std::string& host = options->source.at(0).second;
  CHECK(!host.empty() && host.find_first_of("/@") == host.npos);
  return 0;
}
