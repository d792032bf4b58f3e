#include "ingest/databases/export/query_flags.h"

#include "common/base/try.h"

namespace tusk::databases {

Result<Flags> ParseQueryFlags(std::string_view tool, const std::vector<std::string>& words) {
  if (tool != "eval") {
    TUSK_ASSIGN(Flags flags, ParseFlags(words, {kConnectionFlags}));
    if (tool == "list-databases" && flags.Has("schema")) return InvalidArgument("list-databases takes no --schema");
    return flags;
  }
  TUSK_ASSIGN(Flags flags, ParseFlags(words, {kConnectionFlags, kEvalFlags}));
  if (flags.Get("query").empty()) return InvalidArgument("eval needs --query");
  if (flags.Has("schema")) return InvalidArgument("eval takes no --schema; write the schema into the statement");
  return flags;
}

}  // namespace tusk::databases
