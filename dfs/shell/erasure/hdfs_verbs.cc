// The verbs of `hdfs ec`, with HDFS's output. Its names of policies end with a cell size, which means nothing for whole blocks.
#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "dfs/shell/erasure/command.h"
#include "dfs/shell/format.h"

namespace tusk::dfs::shell {
namespace {

constexpr ErasureCode kDefaultOfHdfs{6, 3};

struct HdfsEcWords {
  std::string path;
  std::vector<ErasureCode> policies;
  bool replicates = false;
};

Result<int> HdfsSetPolicy(const ErasureSession& session, const HdfsEcWords& words) {
  if (words.replicates && !words.policies.empty())
    return InvalidArgument("-replicate and -policy cannot be used at the same time");
  const bool is_default = !words.replicates && words.policies.empty();
  const ErasureCode code = is_default ? kDefaultOfHdfs : words.replicates ? kReplicated : words.policies[0];
  TUSK_ASSIGN(const std::string next, ChangeErasurePolicy(session, words.path, code));
  session.out << "Set " << (is_default ? "default" : HdfsPolicyName(code)) << " erasure coding policy on " << words.path << '\n';
  session.err << next << '\n';
  return cli::kExitOk;
}

Result<int> HdfsUnsetPolicy(const ErasureSession& session, const HdfsEcWords& words) {
  TUSK_ASSIGN(const std::string next, ChangeErasurePolicy(session, words.path, std::nullopt));
  session.out << "Unset erasure coding policy from " << words.path << '\n';
  session.err << next << '\n';
  return cli::kExitOk;
}

Result<int> HdfsGetPolicy(const ErasureSession& session, const HdfsEcWords& words) {
  TUSK_ASSIGN(const ErasurePolicy policy, FindErasurePolicy(session, words.path));
  session.out << (policy.code.encodes() ? HdfsPolicyName(policy.code)
                                        : "The erasure coding policy of " + words.path + " is unspecified")
              << '\n';
  return cli::kExitOk;
}

Result<int> HdfsListPolicies(const ErasureSession& session, const HdfsEcWords& /*words*/) {
  session.out << "Erasure Coding Policies:\n";
  for (const ErasureCode code : kErasureCodes) {
    session.out << "ErasureCodingPolicy=[Name=" << HdfsPolicyName(code)
                << ", Schema=[ECSchema=[Codec=rs, numDataUnits=" << int{code.data} << ", numParityUnits=" << int{code.parity}
                << "]], CellSize=1048576, Id=" << (code == kDefaultOfHdfs ? 1 : 2) << "], State=ENABLED\n";
  }
  return cli::kExitOk;
}

Result<int> HdfsListCodecs(const ErasureSession& session, const HdfsEcWords& /*words*/) {
  session.out << "Erasure Coding Codecs: Codec [Coder List]\n\tRS [RS_NATIVE]\n";
  return cli::kExitOk;
}

Result<int> HdfsEnablePolicy(const ErasureSession& session, const HdfsEcWords& words) {
  if (words.policies.empty()) return InvalidArgument("Please specify the policy name with -policy");
  session.out << "Erasure coding policy " << HdfsPolicyName(words.policies[0]) << " is enabled\n";
  return cli::kExitOk;
}

Result<int> HdfsVerifyClusterSetup(const ErasureSession& session, const HdfsEcWords& words) {
  std::vector<ErasureCode> codes = words.policies;
  if (codes.empty()) codes.assign(kErasureCodes.begin(), kErasureCodes.end());
  std::string names;
  size_t nodes = 0;
  for (const ErasureCode code : codes) {
    names += (names.empty() ? "" : ", ") + HdfsPolicyName(code);
    nodes = std::max(nodes, NodesNeeded(code));
  }
  TUSK_ASSIGN(const UsableNodes usable, AskUsableNodes(session));
  const auto lacks = [&](size_t needed, std::string_view what, size_t found) -> int {
    session.out << needed << ' ' << what << " are required for the erasure coding policies: " << names << ". The number of "
                << what << " is only " << found << ".\n";
    return cli::kExitFindings;
  };
  if (usable.nodes < nodes) return lacks(nodes, "DataNodes", usable.nodes);
  if (usable.has_too_few_racks() && std::ranges::any_of(codes, &ErasureCode::encodes))
    return lacks(kFewestRacks, "racks", usable.racks);
  session.out << "The cluster setup can support EC policies: " << names << '\n';
  return cli::kExitOk;
}

struct HdfsEcVerb {
  std::string_view name, about;
  Result<int> (*run)(const ErasureSession&, const HdfsEcWords&);
  bool takes_path = false;
  size_t most_policies = 0;
  bool takes_replicate() const { return takes_path && most_policies > 0; }
};
constexpr std::array<HdfsEcVerb, 7> kHdfsEcVerbs{
    {{"-setPolicy", "As in `hdfs ec`: like set, with RS-6-3 as the default", HdfsSetPolicy, true, 1},
     {"-getPolicy", "As in `hdfs ec`: like get", HdfsGetPolicy, true},
     {"-unsetPolicy", "As in `hdfs ec`: like unset", HdfsUnsetPolicy, true},
     {"-listPolicies", "As in `hdfs ec`: like list", HdfsListPolicies},
     {"-listCodecs", "As in `hdfs ec`: the only codec is Reed-Solomon", HdfsListCodecs},
     {"-enablePolicy", "As in `hdfs ec`: changes nothing, because all policies are enabled", HdfsEnablePolicy, false, 1},
     {"-verifyClusterSetup", "As in `hdfs ec`: exit code 4 if there are too few DataNodes or racks", HdfsVerifyClusterSetup,
      false, SIZE_MAX}}};

constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kRefusedHdfsEcVerbs{
    {{"-addPolicies", "the policies are built in; `tusk ec list` shows them"},
     {"-removePolicy", "the policies are built in; `tusk ec unset PATH` removes one from a directory"},
     {"-disablePolicy", "all policies are always enabled; `tusk ec unset PATH` removes one from a directory"}}};

std::string HdfsEcUsage(const HdfsEcVerb& verb) {
  return "tusk ec " + std::string(verb.name) + (verb.takes_path ? " -path PATH" : "") +
         (verb.takes_replicate()    ? " [-policy POLICY | -replicate]"
          : verb.most_policies == 1 ? " -policy POLICY"
          : verb.most_policies > 1  ? " [-policy POLICY ...]"
                                    : "");
}

Result<HdfsEcWords> ParseHdfsEcWords(const std::vector<std::string>& args, const HdfsEcVerb& verb) {
  const auto wrong = [&](const std::string& what) { return InvalidArgument(what + "; write " + HdfsEcUsage(verb)); };
  HdfsEcWords words;
  for (size_t at = 1; at < args.size(); ++at) {
    const std::string& flag = args[at];
    const bool is_path = flag == "-path" && verb.takes_path && words.path.empty();
    if (flag == "-replicate" && verb.takes_replicate()) {
      words.replicates = true;
    } else if (!is_path && (flag != "-policy" || words.policies.size() == verb.most_policies)) {
      return wrong("\"" + flag + "\" is not expected");
    } else if (at + 1 == args.size()) {
      return wrong(flag + " wants a value");
    } else if (is_path) {
      words.path = args[++at];
    } else {
      do {
        TUSK_ASSIGN(const ErasureCode code, ParseErasurePolicy(args[++at]));
        words.policies.push_back(code);
      } while (words.policies.size() < verb.most_policies && at + 1 < args.size() && !args[at + 1].starts_with('-'));
    }
  }
  if (verb.takes_path && words.path.empty()) return wrong("Please specify the path with -path");
  return words;
}

Result<int> AnswerHdfsEcVerb(const std::vector<std::string>& args, const ErasureSession& session) {
  for (const auto& [name, reason] : kRefusedHdfsEcVerbs) {
    if (args[0] == name) return InvalidArgument(args[0] + " is not supported: " + std::string(reason));
  }
  const auto verb = std::ranges::find(kHdfsEcVerbs, args[0], &HdfsEcVerb::name);
  if (verb == kHdfsEcVerbs.end()) {
    std::vector<std::string> names;
    for (const HdfsEcVerb& each : kHdfsEcVerbs) names.emplace_back(each.name);
    const auto nearest = Nearest(args[0], names);
    return InvalidArgument("Can't understand command '" + args[0] + "'; " +
                           (nearest ? "did you mean " + *nearest + "?" : "see tusk ec --help"));
  }
  if (args.size() == 2 && (args[1] == "--help" || args[1] == "-help" || args[1] == "-h")) {
    session.out << verb->about << "\n\nusage: " << HdfsEcUsage(*verb) << '\n';
    return cli::kExitOk;
  }
  TUSK_ASSIGN(const HdfsEcWords words, ParseHdfsEcWords(args, *verb));
  return verb->run(session, words);
}

}  // namespace

cli::CommandTree HdfsErasureVerbs() {
  cli::CommandTree tree{.name = "tusk ec"};
  std::vector<std::string> names;
  for (const ErasureCode code : kErasureCodes) names.push_back(HdfsPolicyName(code));
  for (const HdfsEcVerb& verb : kHdfsEcVerbs) {
    cli::CommandTree& command = tree.commands.emplace_back();
    command.name = verb.name;
    command.about = verb.about;
    if (verb.takes_path) command.flags.push_back({.names = {"-path"}, .value = "PATH", .help = "The directory"});
    if (verb.most_policies > 0)
      command.flags.push_back({.names = {"-policy"}, .value = "POLICY", .help = "The policy", .choices = names});
    if (verb.takes_replicate()) command.flags.push_back({.names = {"-replicate"}, .help = "The policy REPLICATION"});
  }
  return tree;
}

int RunHdfsErasureVerb(const std::vector<std::string>& args, const ErasureSession& session) {
  const Result<int> code = AnswerHdfsEcVerb(args, session);
  return code.ok() ? *code : FailErasureCommand(session, code.status());
}

}  // namespace tusk::dfs::shell
