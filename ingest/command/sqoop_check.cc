#include "ingest/command/sqoop_check.h"

#include <algorithm>

#include "common/base/try.h"
#include "ingest/databases/drivers/address.h"
#include "ingest/databases/export/export_options.h"
#include "ingest/databases/export/saved_job.h"
#include "ingest/databases/import/options.h"

namespace tusk::databases {

Status CheckSqoopWords(const std::vector<std::string>& words) {
  if (words.empty() || std::ranges::count(words, "--options-file") > 0) return OkStatus();
  const std::string& tool = words[0];
  const std::vector<std::string> rest(words.begin() + 1, words.end());
  if (tool == "import" || tool == "import-all-tables") {
    TUSK_ASSIGN(const Flags flags, ParseImportFlags(rest, tool != "import"));
    TUSK_TRY(MakeImportOptions(flags, tool != "import").status());
  } else if (tool == "export") {
    TUSK_TRY(ParseExportOptions(rest).status());
  } else if (tool == "job") {
    TUSK_ASSIGN(const JobCommand command, ParseJobCommand(rest));
    if (command.action != "create") return OkStatus();
    TUSK_TRY(CheckNoPassword(command.words));
    if (command.words.empty() || command.words[0] == "job")
      return InvalidArgument("a job's tool is import, import-all-tables or export");
    return CheckSqoopWords(command.words);
  } else if (tool != "eval" && tool != "list-tables" && tool != "list-databases" && tool != "help") {
    return InvalidArgument(tool.starts_with('-') ? "the tool must come before the flags"
                                                 : "the tool " + tool + " is not supported; tusk sqoop help lists the tools");
  }
  const auto connect = std::ranges::find(rest, "--connect");
  if (connect == rest.end() || connect + 1 == rest.end()) return OkStatus();
  return ParseAddress(connect[1]).status().WithContext("--connect");
}

}  // namespace tusk::databases
