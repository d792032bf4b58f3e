#include "ingest/databases/export/saved_job.h"

#include <algorithm>
#include <array>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "ingest/databases/drivers/address.h"
#include "ingest/databases/sqoop/flags.h"

namespace tusk::databases {
namespace {

constexpr std::string_view kJobHeader = "tusk sqoop job 1\n";

constexpr Flag kJobFlags[] = {
    {"create", "NAME", "Saves the command after --, as in: --create NAME -- import FLAG..."},
    {"exec", "NAME", "Runs it; flags after -- replace the saved ones for this run"},
    {"show", "NAME", "Prints it"},
    {"delete", "NAME", "Forgets it, and keeps the imported rows"},
    {"list", "", "Prints the names of your jobs"},
    {"meta-connect", "URL", "Names a separate set of your jobs; no server is contacted"},
};

bool HasOnlyLettersDigitsAnd(std::string_view word, std::string_view others) {
  return !word.empty() && std::ranges::all_of(word, [&](char c) {
    return text::IsDigit(c) || text::ToLower(c) != text::ToUpper(c) || others.find(c) != others.npos;
  });
}

// A driver of ODBC or a key file can have secrets under other names.
bool HasSecret(const Address& address) {
  return !address.password.empty() || std::ranges::any_of(address.options, [](const auto& option) {
    const std::string name = text::ToLower(option.first);
    return std::ranges::any_of(std::array{"password", "pwd", "secret", "token"},
                               [&](const char* part) { return name.find(part) != name.npos; });
  });
}

// The address becomes a name in the DFS, which others may see in logs and listings.
Status CheckMetastore(const std::string& address) {
  constexpr size_t kMaxBytes = 200;
  if (!address.starts_with("jdbc:") || address.size() > kMaxBytes || !HasOnlyLettersDigitsAnd(address, "_-./:[]"))
    return InvalidArgument("--meta-connect needs an address such as jdbc:hsqldb:hsql://HOST:16000/sqoop, of at most " +
                           std::to_string(kMaxBytes) + " characters, and without a login or options");
  return OkStatus();
}

}  // namespace

Result<JobCommand> ParseJobCommand(const std::vector<std::string>& words) {
  const auto separator = std::ranges::find(words, "--");
  TUSK_ASSIGN(Flags flags, ParseFlags({words.begin(), separator}, {kJobFlags}));
  const auto metastore = flags.values.extract("meta-connect");
  if (metastore) TUSK_TRY(CheckMetastore(metastore.mapped()));
  if (flags.values.size() != 1) return InvalidArgument("give one of --create, --exec, --show, --delete and --list");
  JobCommand command{.action = flags.values.begin()->first, .name = flags.values.begin()->second};
  command.directory = "jobs";
  if (metastore) {
    // An address has neither + nor =, so two addresses never share a directory.
    std::ranges::replace(metastore.mapped(), '/', '+');
    std::ranges::replace(metastore.mapped(), ':', '=');
    command.directory = "metastores/" + metastore.mapped();
  }
  if (separator != words.end()) command.words.assign(separator + 1, words.end());
  if (std::ranges::count(command.words, "--meta-connect") > 0) return InvalidArgument("--meta-connect must come before --");
  if (command.action != "list" && (!HasOnlyLettersDigitsAnd(command.name, "_-.") || command.name.starts_with('.')))
    return InvalidArgument("a job's name has letters, digits, _, - and points, and does not begin with a point");
  if (command.action == "create" && command.words.empty())
    return InvalidArgument("--create needs a command after -- and a space, as in: --create NAME -- import FLAG...");
  if (command.action != "create" && command.action != "exec" && !command.words.empty())
    return InvalidArgument("--" + command.action + " takes nothing after --");
  return command;
}

cli::CommandTree DescribeJobTool() { return DescribeFlags({kJobFlags}); }

Status CheckNoPassword(const std::vector<std::string>& words) {
  // Every word is looked at, because a flag that a later one replaces would be saved too.
  for (size_t i = 0; i < words.size(); ++i) {
    if (!words[i].starts_with('-')) continue;
    const size_t equals = words[i].find('=');
    const std::string_view name = text::Trim(std::string_view(words[i]).substr(0, equals), "-");
    bool has_password = name == "password";
    if (name == "connect" && (equals != std::string::npos || i + 1 < words.size())) {
      TUSK_ASSIGN(const Address address, ParseAddress(equals == std::string::npos ? words[i + 1] : words[i].substr(equals + 1)));
      has_password = HasSecret(address);
    }
    if (has_password) return InvalidArgument("a job stores no password; use --password-file or -P, and keep it out of --connect");
  }
  return OkStatus();
}

std::string EncodeJob(const std::vector<std::string>& words) {
  std::string bytes(kJobHeader);
  for (const std::string& word : words) bytes.append(word) += '\0';
  return bytes;
}

Result<std::vector<std::string>> DecodeJob(std::string_view bytes) {
  if (!bytes.starts_with(kJobHeader) || !bytes.ends_with('\0'))
    return Corruption("the file is not a job of this version; delete the job and create it again");
  std::vector<std::string> words;
  for (bytes.remove_prefix(kJobHeader.size()); !bytes.empty(); bytes.remove_prefix(words.back().size() + 1))
    words.emplace_back(bytes.substr(0, bytes.find('\0')));
  return words;
}

std::string ShellWord(const std::string& word) {
  if (HasOnlyLettersDigitsAnd(word, "_-./:=,")) return word;
  std::string quoted = "'";
  for (const char c : word) quoted += c == '\'' ? "'\\''" : std::string(1, c);
  return quoted + "'";
}

}  // namespace tusk::databases
