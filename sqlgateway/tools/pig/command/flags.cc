#include "sqlgateway/tools/pig/command/flags.h"

#include <algorithm>
#include <cstdio>

#include "common/base/version.h"
#include "common/cli/command_line.h"
#include "common/text/ascii.h"

namespace tusk::sql::pig {
namespace {

constexpr char kPigExamples[] =
    "Examples:\n"
    "  tusk pig -p day=2026-05-01 daily.pig\n"
    "  tusk pig -x local -e \"a = LOAD 'words.txt'; DUMP a;\"\n"
    "  tusk pig -check daily.pig\n"
    "Long flags may have one dash. Exit codes: 0 done, 2 a STORE failed, 3 it failed after another had succeeded, 4 or 7 the\n"
    "command line is wrong, 5 a file, a parameter or a shell verb failed, 6 the script was refused or a DUMP failed.\n";

// Moves the statements after -e out of the arguments. They are one argument, or all the words that follow.
void TakeStatements(std::vector<std::string>* arguments, PigFlags* flags) {
  const auto flag = std::ranges::find_if(
      *arguments, [](const std::string& word) { return word == "-e" || word == "-execute" || word == "--execute"; });
  if (flag == arguments->end() || flag + 1 == arguments->end()) return;
  const bool is_whole =
      flag[1].find_first_of(" \n;") != std::string::npos && (flag + 2 == arguments->end() || flag[2].starts_with('-'));
  const auto end = is_whole ? flag + 2 : arguments->end();
  flags->statements = flag[1];
  for (auto word = flag + 2; word != end; ++word) *flags->statements += " " + *word;
  arguments->erase(flag, end);
}

int WrongPigArguments(const std::string& message) { return cli::Fail(kPigProgram, InvalidArgument(message)), kPigWrongArguments; }

}  // namespace

std::optional<int> ParsePigFlags(std::vector<std::string> arguments, PigFlags* flags) {
  TakeStatements(&arguments, flags);
  CLI::App app("Scripts in Pig Latin. Without a script or -e, it reads statements from standard input", kPigProgram);
  app.footer(kPigExamples);
  const auto add_list = [&app](const char* names, std::vector<std::string>* list, const char* help, const char* type) {
    app.add_option(names, *list, help)->allow_extra_args(false)->type_name(type);
  };
  std::string mode, engine;
  bool shows_version = false;
  app.add_option("script,-f,--file", flags->file, "Runs this script")->type_name("FILE");
  app.add_option("-e,--execute", "Runs these statements")->type_name("STATEMENTS");
  app.add_option("-x,--exectype", mode, "local uses local files and no cluster; mapreduce, tez and spark use the cluster")
      ->type_name("MODE");
  add_list("-p,--param", &flags->parameters, "Defines $NAME", "NAME=VALUE");
  add_list("-m,--param_file", &flags->parameter_files, "Defines parameters from lines of NAME=VALUE", "FILE");
  app.add_flag("-c,--check", flags->check, "Compiles the script, and runs nothing");
  app.add_flag("-r,--dryrun", flags->dry_run,
               "Writes the script with its parameters replaced to FILE.substituted, and runs nothing");
  add_list("-D", &flags->properties, "A property, as SET changes it", "NAME=VALUE");
  add_list("-P,--propertyFile", &flags->property_files, "Properties from lines of NAME=VALUE", "FILE");
  app.add_flag("-i,--version", shows_version, "Prints the version");
  app.add_option("--conf", flags->conf, "The cluster's configuration; default: the environment variable TUSK_CONF")
      ->type_name("FILE");
  add_list("--set", &flags->settings, "A setting that overrides the file's", "section.key=value");
  app.add_option("-g,--embedded", engine)->group("");
  // These tune Pig's log and its optimizer, or ask for what Tusk always does.
  app.add_flag("-b,-v,-w,-F,-M,-N,--brief,--verbose,--warning,--stop_on_failure,--no_multiquery,--no_fetch,--useHCatalog")
      ->group("");
  app.add_option("-4,-d,-l,-t,--log4jconf,--debug,--logfile,--optimizer_off")->group("")->take_all()->allow_extra_args(false);
  const std::vector<std::string> long_names = {"file",          "execute",     "exectype",     "param",           "param_file",
                                               "check",         "dryrun",      "propertyFile", "version",         "embedded",
                                               "brief",         "verbose",     "warning",      "stop_on_failure", "no_multiquery",
                                               "no_fetch",      "useHCatalog", "log4jconf",    "debug",           "logfile",
                                               "optimizer_off", "help"};
  if (const auto code = cli::Parse(app, cli::AcceptSingleDash(std::move(arguments), long_names)))
    return *code == cli::kExitOk ? kPigSucceeded : kPigUnknownFlag;

  if (shows_version)
    return std::printf("Tusk %s, with the language of Apache Pig version 0.18.0\n", std::string(Version()).c_str()),
           kPigSucceeded;
  if (!engine.empty() || flags->file.ends_with(".py") || flags->file.ends_with(".js") || flags->file.ends_with(".groovy"))
    return WrongPigArguments("Pig embedded in another language is not supported; let that program run `tusk pig`");
  if (app.count("-e") > 0 || (flags->statements && !flags->file.empty()))
    return WrongPigArguments("give either one -e or one script");
  if ((flags->check || flags->dry_run) && flags->file.empty()) return WrongPigArguments("-check and -dryrun need a script");
  mode = text::ToLower(mode);
  if (!mode.empty()) flags->is_local = mode == "local" || mode == "tez_local" || mode == "spark_local";
  if (flags->is_local == false && mode != "mapreduce" && mode != "mapred" && mode != "mr" && mode != "tez" && mode != "spark")
    return WrongPigArguments("unknown mode -x " + mode + "; write local or mapreduce");
  return std::nullopt;
}

}  // namespace tusk::sql::pig
