#include "ingest/command/sqoop_check.h"

#include "common/base/try.h"
#include "ingest/databases/drivers/address.h"
#include "ingest/databases/export/export_options.h"
#include "ingest/databases/export/query_flags.h"
#include "ingest/databases/export/saved_job.h"
#include "ingest/databases/import/options.h"

namespace tusk::databases {
namespace {

Status CheckJobWords(const std::vector<std::string>& words) {
  TUSK_ASSIGN(const JobCommand command, ParseJobCommand(words));
  if (command.action != "create") {
    // The job's tool is not known here, so these flags need only be those of one tool.
    const bool fits = ParseExportFlags(command.words).ok() || ParseImportFlags(command.words, true).ok();
    return fits ? OkStatus() : ParseImportFlags(command.words, false).status();
  }
  TUSK_TRY(CheckNoPassword(command.words));
  const std::string& tool = command.words[0];
  if (tool != "import" && tool != "import-all-tables" && tool != "export")
    return InvalidArgument("a job's tool is import, import-all-tables or export");
  return CheckSqoopWords(command.words);
}

Result<Flags> CheckedFlagsOf(const std::string& tool, const std::vector<std::string>& words) {
  if (tool == "import" || tool == "import-all-tables") {
    TUSK_ASSIGN(Flags flags, ParseImportFlags(words, tool != "import"));
    TUSK_TRY(MakeImportOptions(flags, tool != "import").status());
    return flags;
  }
  if (tool == "export") {
    TUSK_TRY(ParseExportOptions(words).status());
    return ParseExportFlags(words);
  }
  if (tool == "eval" || tool == "list-tables" || tool == "list-databases") return ParseQueryFlags(tool, words);
  return InvalidArgument(tool.starts_with('-') ? "the tool must come before the flags"
                                               : "the tool " + tool + " is not supported; tusk sqoop help lists the tools");
}

}  // namespace

Status CheckSqoopWords(const std::vector<std::string>& words) {
  if (words.empty() || words[0] == "help") return OkStatus();
  const std::vector<std::string> rest(words.begin() + 1, words.end());
  if (words[0] == "job") return CheckJobWords(rest);
  TUSK_ASSIGN(const Flags flags, CheckedFlagsOf(words[0], rest));
  if (!flags.Has("connect")) return InvalidArgument("--connect is required");
  return ParseAddress(flags.Get("connect")).status().WithContext("--connect");
}

}  // namespace tusk::databases
