#include "dfs/shell/erasure/command.h"

#include <array>
#include <cstdio>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/cli/command_line.h"
#include "dfs/protocol/settings.h"
#include "dfs/shell/columns.h"
#include "dfs/shell/erasure/policy_lookup.h"
#include "dfs/shell/tree.h"

namespace tusk::dfs::shell {
namespace {

Result<ClusterReport> AskClusterReport(const ErasureSession& session) {
  TUSK_ASSIGN(const auto admin, session.connect_admin());
  return admin->Report();
}

EncodingRules AskEncodingRules(const ErasureSession& session) {
  EncodingRules rules = session.rules;
  const auto admin = session.connect_admin();
  if (!admin.ok()) return rules;
  const auto report = (*admin)->Settings(Admin::SettingsAction::kShow, "", "", 0);
  if (!report.ok()) return rules;
  for (const SettingsReport::Setting& setting : report->settings) {
    if (setting.name == kEcMinAge.name) {
      if (const auto age = ParseDuration(setting.value); age.ok()) rules.min_age = *age;
    } else if (setting.name == kPackedBlockBytes.name) {
      if (const auto bytes = ParseBytes(setting.value); bytes.ok()) rules.packed_block_bytes = *bytes;
    }
  }
  return rules;
}

std::string PolicyOriginText(const ErasurePolicy& policy) {
  return Name(policy.code) + (policy.directory.empty() ? " (no policy is set)" : " (set on " + policy.directory + ")");
}

Status SetErasureVerb(const ErasureSession& session, const std::string& word, const std::string& name) {
  TUSK_ASSIGN(const ErasureCode code, ParseErasurePolicy(name));
  TUSK_ASSIGN(const std::string next, ChangeErasurePolicy(session, word, code));
  session.out << "Set the policy " << Name(code) << " on " << word << ".\n" << next << '\n';
  return OkStatus();
}

Status UnsetErasureVerb(const ErasureSession& session, const std::string& word) {
  TUSK_ASSIGN(const std::string next, ChangeErasurePolicy(session, word, std::nullopt));
  session.out << "Removed the policy of " << word << ".\n" << next << '\n';
  return OkStatus();
}

Status GetErasureVerb(const ErasureSession& session, const std::string& word, bool wants_json) {
  TUSK_ASSIGN(const ErasurePolicy policy, FindErasurePolicy(session, word));
  session.out << (wants_json ? JsonObject("policy", Name(policy.code), "directory", policy.directory) : PolicyOriginText(policy))
              << '\n';
  return OkStatus();
}

void ListErasurePolicies(std::ostream& out, bool wants_json) {
  JsonLines json(wants_json ? &out : nullptr);
  Columns table({Align::kLeft, Align::kRight, Align::kRight, Align::kRight, Align::kRight}, "  ");
  table.Add({"POLICY", "DATA BLOCKS", "FAILURES SURVIVED", "STORED PER BYTE", "NODES NEEDED"});
  for (const ErasureCode code : kErasureCodes) {
    const double stored = static_cast<double>(code.members()) / code.data;
    if (json) {
      json.Next().Object("name", Name(code), "data_blocks", int{code.data}, "parity_blocks", int{code.parity}, "stored_per_byte",
                         stored, "nodes_needed", NodesNeeded(code));
    }
    std::array<char, 16> ratio{};
    std::snprintf(ratio.data(), ratio.size(), "%.2f", stored);
    table.Add(
        {Name(code), std::to_string(code.data), std::to_string(code.parity), ratio.data(), std::to_string(NodesNeeded(code))});
  }
  if (!json) out << table.Take() << "\nThe policy REPLICATION keeps a directory replicated below one that is encoded.\n";
}

Status ShowClusterEncoding(const ErasureSession& session, bool wants_json) {
  TUSK_ASSIGN(const ClusterReport report, AskClusterReport(session));
  session.out << (wants_json ? JsonObject([&](JsonWriter& json) { AddErasureReport(report, json); }) + "\n"
                             : ErasureReportText(report));
  return OkStatus();
}

// The NameNode's obstacle may be that of another tree's policy, so it is shown only where blocks wait.
std::string ObstacleOfTree(const ClusterReport& report, const TreeEncoding& tree, ErasureCode policy) {
  if (!tree.has_policy() && !policy.encodes()) return {};
  std::set<ErasureCode> codes = tree.policies();
  codes.insert(policy);
  for (const ErasureCode code : codes) {
    if (std::string why = WhyTooSmall(CountUsableNodes(report), code); !why.empty()) return why;
  }
  return tree.Report().waiting_bytes > 0 ? report.erasure.obstacle : std::string();
}

Status AddClusterFindings(const ErasureSession& session, ErasureCode policy, TreeEncoding& tree) {
  if (!tree.has_policy() && !policy.encodes() && tree.Report().stripes == 0) return OkStatus();
  const Result<ClusterReport> report = AskClusterReport(session);
  if (report.status().code() == Code::kPermissionDenied) return OkStatus();
  TUSK_TRY(report.status());
  tree.set_obstacle(ObstacleOfTree(*report, tree, policy));
  tree.set_rack_dependent_stripes(report->rack_dependent_stripes);
  return OkStatus();
}

Status ShowTreeEncoding(const ErasureSession& session, const std::string& word, bool wants_json) {
  TUSK_ASSIGN(const auto fs, session.connect());
  TUSK_ASSIGN(const std::string path, AbsoluteWord(*fs, word));
  TUSK_ASSIGN(const FileStatus top, fs->Stat(path));
  TUSK_ASSIGN(const ErasurePolicy policy, fs->GetErasurePolicy(path));
  TreeEncoding tree(AskEncodingRules(session), session.now_ms);
  PolicyLookup policies(*fs);
  const auto add = [&](const LocatedFile& file) -> Status {
    if (file.status.is_directory || !file.status.symlink.empty()) return OkStatus();
    const Result<ErasurePolicy> own = policies.Of(file.status);
    if (own.ok()) tree.AddFile(file, own->code);
    return own.status().code() == Code::kNotFound ? OkStatus() : own.status();
  };
  if (top.is_directory) {
    TUSK_TRY(WalkLocated(*fs, path, add));
  } else {
    TUSK_ASSIGN(const LocatedFile file, fs->Locate(path));
    tree.AddFile(file, policy.code);
  }
  TUSK_TRY(AddClusterFindings(session, policy.code, tree));
  if (!wants_json) {
    session.out << "Policy:            " << PolicyOriginText(policy) << '\n' << tree.Text();
    return OkStatus();
  }
  session.out << JsonObject([&](JsonWriter& json) {
    json.Add("path", path, "policy", Name(policy.code), "directory", policy.directory);
    tree.AddToJson(json);
  }) << '\n';
  return OkStatus();
}

}  // namespace

int FailErasureCommand(const ErasureSession& session, const Status& status) {
  session.err << "tusk ec: " << status.message() << '\n';
  return status.code() == Code::kInvalidArgument ? cli::kExitUsage : cli::ExitCodeFor(status);
}

Result<UsableNodes> AskUsableNodes(const ErasureSession& session) {
  TUSK_ASSIGN(const ClusterReport report, AskClusterReport(session));
  return CountUsableNodes(report);
}

Result<ErasurePolicy> FindErasurePolicy(const ErasureSession& session, const std::string& word) {
  TUSK_ASSIGN(const auto fs, session.connect());
  TUSK_ASSIGN(const std::string path, AbsoluteWord(*fs, word));
  return fs->GetErasurePolicy(path);
}

Result<std::string> ChangeErasurePolicy(const ErasureSession& session, const std::string& word, std::optional<ErasureCode> code) {
  TUSK_ASSIGN(const auto fs, session.connect());
  TUSK_ASSIGN(const std::string path, AbsoluteWord(*fs, word));
  TUSK_TRY(fs->SetErasurePolicy(path, code));
  if (!code) {
    TUSK_ASSIGN(const ErasurePolicy inherited, fs->GetErasurePolicy(path));
    if (inherited.code.encodes()) return "It now inherits " + Name(inherited.code) + " from " + inherited.directory + ".";
  }
  if (!code || !code->encodes()) return std::string("If it has encoded files, they get their replicas back in the background.");
  // The policy is set, so a report that cannot be had is no failure.
  const Result<UsableNodes> usable = AskUsableNodes(session);
  if (const std::string why = usable.ok() ? WhyTooSmall(*usable, *code) : ""; !why.empty())
    session.err << "tusk ec: warning: the files stay replicated for now: " << why << '\n';
  const std::chrono::milliseconds age = AskEncodingRules(session).min_age;
  if (age.count() == 0) return std::string("Files are encoded in the background once they are closed (ec.min_age is 0).");
  return "Files are encoded in the background once they have not been modified for " + AgeText(age) + " (ec.min_age).";
}

int RunErasureCommand(const std::vector<std::string>& args, const ErasureSession& session) {
  const std::string first = args.empty() ? "" : args[0];
  if (first == "-help" && args.size() == 2)
    return RunHdfsErasureVerb({(args[1].starts_with('-') ? "" : "-") + args[1], first}, session);
  if (first.size() > 2 && first[0] == '-' && first[1] != '-' && first != "-help") return RunHdfsErasureVerb(args, session);
  CLI::App app(
      "Erasure coding stores cold files in about half the space of three replicas. A directory's policy applies to everything "
      "below it. The verbs of `hdfs ec` work too: -setPolicy, -getPolicy, -unsetPolicy, -listPolicies, -listCodecs, "
      "-enablePolicy and -verifyClusterSetup.",
      "tusk ec");
  app.footer(
      "Examples:\n  tusk ec set /archive RS-6-3\n  tusk ec status /archive\n  tusk ec status --json\n  tusk ec unset /archive");
  app.require_subcommand(1);
  std::string path, policy;
  bool wants_json = false;
  CLI::App* set = app.add_subcommand("set", "Sets a directory's policy; its files follow in the background");
  set->add_option("PATH", path, "A directory")->required();
  set->add_option("POLICY", policy, "RS-3-2, RS-6-3, or REPLICATION to exempt the directory")->required();
  CLI::App* unset = app.add_subcommand("unset", "Removes a directory's own policy, so that it inherits its parent's");
  unset->add_option("PATH", path, "A directory")->required();
  CLI::App* get = app.add_subcommand("get", "Shows the policy of a file or directory, and where it is set");
  get->add_option("PATH", path, "A file or directory")->required();
  CLI::App* list = app.add_subcommand("list", "Lists the policies, with what each costs and needs");
  CLI::App* status = app.add_subcommand("status", "Shows how much is encoded and saved, and how many failures the data survives");
  const CLI::Option* tree = status->add_option("PATH", path, "A file or directory; default: the whole cluster");
  for (CLI::App* verb : {get, list, status}) verb->add_flag("--json", wants_json, "For programs");
  const auto code = cli::Parse(app, first == "-help" ? std::vector<std::string>{"--help"} : args);
  if (cli::IsAskedForTree()) cli::ShowTree(HdfsErasureVerbs());
  if (code) return *code;
  Status done;
  if (set->parsed()) done = SetErasureVerb(session, path, policy);
  if (unset->parsed()) done = UnsetErasureVerb(session, path);
  if (get->parsed()) done = GetErasureVerb(session, path, wants_json);
  if (list->parsed()) ListErasurePolicies(session.out, wants_json);
  if (status->parsed())
    done = tree->count() == 0 ? ShowClusterEncoding(session, wants_json) : ShowTreeEncoding(session, path, wants_json);
  return done.ok() ? cli::kExitOk : FailErasureCommand(session, done);
}

}  // namespace tusk::dfs::shell
