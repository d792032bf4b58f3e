// What people type as the delimiter of records, and texts that have it anywhere.
#include <glog/logging.h>

#include <set>

#include "mapreduce/records/record_end.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

// Where records begin, and where the text ends.
std::set<size_t> Begins(const mr::RecordEnd& end, std::string_view text) {
  std::set<size_t> begins{0};
  for (size_t at = 0; at < text.size(); begins.insert(at)) {
    const auto found = end.Find(text.substr(at), true);
    if (found) CHECK(found->record <= found->next && found->next > 0 && at + found->next <= text.size());
    at = found ? at + found->next : text.size();
  }
  return begins;
}

void CheckSafeBegin(const mr::RecordEnd& end, std::string_view text) {
  const std::set<size_t> begins = Begins(end, text);
  for (size_t at = 0; at + end.delimiter.size() <= text.size(); ++at) {
    const auto safe = end.SafeBegin(text, at);
    if (!safe) continue;
    CHECK_LE(*safe, at);
    for (const size_t begin : Begins(end, text.substr(*safe))) {
      CHECK(begin == 0 || begins.count(*safe + begin) == 1) << "from " << *safe << " on a record begins at " << *safe + begin;
    }
  }
}

}  // namespace

std::vector<std::string> Seeds() {
  return {"\\n\\n\na\n\n\nb\n\n\n\n", "\\x1e\\0\\\\\n1\x1e", "aba\nxababababaxaba", "||\na|||b||"};
}

}  // namespace tusk::fuzz

// The first line is a delimiter, the rest a text.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  const std::string_view all = View(data, size).substr(0, 200);
  const size_t cut = std::min(all.find('\n'), all.size());
  const std::string_view text = Part(all, cut + 1, all.size());
  CHECK_EQ(*tusk::mr::ParseDelimiter(tusk::mr::DelimiterText(all) + "x"), std::string(all) + "x");
  for (const bool lone_cr : {false, true}) Begins({"", lone_cr}, text);
  if (const auto delimiter = tusk::mr::ParseDelimiter(all.substr(0, cut)); delimiter.ok()) CheckSafeBegin({*delimiter}, text);
  return 0;
}
