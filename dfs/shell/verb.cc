#include "dfs/shell/verb.h"

#include <algorithm>
#include <array>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "dfs/protocol/user_path.h"
#include "dfs/shell/local_file.h"

namespace tusk::dfs::shell {
namespace {

const Verb* Find(const Tool& tool, std::string_view name) {
  const auto found = std::find_if(tool.verbs.begin(), tool.verbs.end(), [&](const Verb& verb) { return verb.name == name; });
  return found == tool.verbs.end() ? nullptr : &*found;
}

std::string_view WithoutDashes(std::string_view word) { return word.substr(std::min(word.find_first_not_of('-'), word.size())); }

std::string Dashed(std::string_view name) { return (name.size() == 1 ? "-" : "--") + std::string(name); }

void ShowOverview(const Tool& tool, std::ostream& out) {
  out << "Usage: " << tool.program << " -VERB [flags] ...\n\n";
  for (const Verb& verb : tool.verbs) {
    std::string usage = Usage(verb);
    usage.resize(std::max<size_t>(usage.size() + 2, 52), ' ');
    out << "  " << usage << verb.summary << '\n';
  }
  out << '\n' << tool.closing << " `" << tool.program << " -help VERB` tells more of one.\n";
}

int UnknownVerb(Shell& shell, const Tool& tool, std::string_view name) {
  std::vector<std::string> names;
  for (const Verb& verb : tool.verbs) names.emplace_back(verb.name);
  shell.err << tool.program << ": unknown verb \"-" << name << "\"";
  if (const auto nearest = Nearest(name, names)) shell.err << "; did you mean \"-" << *nearest << "\"?";
  shell.err << " `" << tool.program << " -help` lists all\n";
  return cli::kExitUsage;
}

std::string HelpText(const Verb& verb) {
  std::string help(verb.summary);
  if (!verb.examples.empty()) help += "\n\nExamples:\n" + std::string(verb.examples);
  return help;
}

// Old names of verbs that Hadoop still knows, and what they are now.
struct OldVerb {
  std::string_view name, verb, flag;
};
constexpr std::array<OldVerb, 3> kOldVerbs = {{{"lsr", "ls", "-R"}, {"rmr", "rm", "-r"}, {"dus", "du", "-s"}}};

void Modernise(std::ostream& err, std::string* name, std::vector<std::string>* args) {
  for (const OldVerb& old : kOldVerbs) {
    if (*name != old.name) continue;
    err << old.name << ": DEPRECATED: Please use '" << old.verb << ' ' << old.flag << "' instead.\n";
    *name = old.verb;
    args->insert(args->begin(), std::string(old.flag));
    return;
  }
}

// What does the work: -cp also copies from and to this machine, as Hadoop's goes between file systems.
std::string_view WorkingVerb(std::string_view name, const std::vector<std::string>& words) {
  const auto is_local = [](const std::string& word) { return SchemeOf(word) == "file"; };
  if (name != "cp" || words.size() < 2) return name;
  const auto local = std::count_if(words.begin(), words.end() - 1, is_local);
  if (is_local(words.back())) return local == 0 ? "get" : name;
  return static_cast<size_t>(local) == words.size() - 1 ? "put" : name;
}

int Help(Shell& shell, const Tool& tool, const std::vector<std::string>& args, bool usage_only) {
  if (args.empty()) {
    ShowOverview(tool, shell.out);
    return cli::kExitOk;
  }
  for (const std::string& arg : args) {
    const std::string_view name = WithoutDashes(arg);
    const Verb* verb = Find(tool, name);
    if (verb == nullptr) return UnknownVerb(shell, tool, name);
    shell.out << "Usage: " << tool.program << ' ' << Usage(*verb) << '\n';
    if (usage_only) continue;
    shell.out << HelpText(*verb) << '\n';
    if (!verb->options.empty()) shell.out << "Flags:\n";
    for (const Option& option : verb->options) {
      std::string left = "  -" + std::string(option.name) + (option.value.empty() ? "" : " " + std::string(option.value));
      left.resize(std::max<size_t>(left.size() + 2, 20), ' ');
      shell.out << left << option.help << '\n';
    }
  }
  return cli::kExitOk;
}

// Takes "-pta" out of the words, where -p may have these letters.
void TakeLetters(const Verb& verb, std::vector<std::string>* args, Arguments* parsed) {
  const auto end = std::find(args->begin(), args->end(), "--");
  const auto taken = std::remove_if(args->begin(), end, [&](const std::string& word) {
    if (word.size() < 3 || word[0] != '-') return false;
    const auto option = std::find_if(verb.options.begin(), verb.options.end(), [&](const Option& each) {
      return !each.letters.empty() && each.name == word.substr(1, 1) &&
             word.find_first_not_of(each.letters, 2) == std::string::npos;
    });
    if (option != verb.options.end()) parsed->options[std::string(option->name)] = word.substr(2);
    return option != verb.options.end();
  });
  args->erase(taken, end);
}

// Gives "-t" its value, where it may come without one.
void AddValues(const Verb& verb, std::vector<std::string>* args) {
  for (const Option& option : verb.options) {
    if (option.otherwise.empty()) continue;
    const auto flag = std::find(args->begin(), args->end(), "-" + std::string(option.name));
    if (flag == args->end()) continue;
    const auto next = flag + 1;
    const bool has_value = static_cast<size_t>(args->end() - next) > verb.min_words && !next->starts_with('-');
    if (!has_value) args->insert(next, std::string(option.otherwise));
  }
}

// Takes "-x" out of the words, where that is the first of them and no flag; empty: there is none.
std::string TakeDashedWord(const Verb& verb, std::vector<std::string>* args) {
  const auto flags_end = std::find_if(args->begin(), args->end(), [](const std::string& word) { return !word.starts_with('-'); });
  const auto found = std::find_if(args->begin(), flags_end, [&](const std::string& word) {
    return word.size() > 1 && verb.dashed.find(word[1]) != std::string_view::npos;
  });
  if (found == flags_end) return "";
  std::string word = std::move(*found);
  args->erase(found);
  return word;
}

std::optional<int> ParseArguments(const Tool& tool, const Verb& verb, std::vector<std::string> args, Arguments* parsed) {
  CLI::App app(HelpText(verb), std::string(tool.program) + " -" + std::string(verb.name));
  app.set_help_flag("--help", "this text");  // -h is human sizes, as in Hadoop
  std::vector<std::string> known{"help"};
  for (const Option& option : verb.options) {
    known.emplace_back(option.name);
    const std::string name(option.name);
    if (option.value.empty()) {
      app.add_flag_callback(
          Dashed(name), [parsed, name] { parsed->options.try_emplace(name); }, std::string(option.help));
    } else {
      app.add_option_function<std::string>(
             Dashed(name), [parsed, name](const std::string& value) { parsed->options[name] = value; }, std::string(option.help))
          ->type_name(std::string(option.value));
    }
  }
  if (verb.max_words > 0) {
    app.add_option("words", parsed->words, std::string(verb.words))->type_name(std::string(verb.words));
  }
  if (verb.takes_expression) {
    const bool asks = args.size() == 1 && (args[0] == "--help" || args[0] == "-help");
    if (!asks) {
      parsed->words = std::move(args);
      return std::nullopt;
    }
  }
  TakeLetters(verb, &args, parsed);
  AddValues(verb, &args);
  const std::string dashed = TakeDashedWord(verb, &args);
  const auto code = cli::Parse(app, cli::AcceptSingleDash(std::move(args), known));
  if (!dashed.empty()) parsed->words.insert(parsed->words.begin(), dashed);
  return code;
}

Status ResolvePaths(Shell& shell, const Verb& verb, std::vector<std::string>* words) {
  if (verb.begins_at_home && (words->empty() || !verb.paths(0, *words))) words->insert(words->begin(), ".");
  const std::vector<std::string> given = *words;
  for (size_t i = 0; i < given.size(); ++i) {
    std::string& word = (*words)[i];
    if (verb.paths(i, given)) {
      TUSK_ASSIGN(word, AbsoluteWord(shell.fs(), given[i]));
      if (given[i].ends_with("/.") && !word.ends_with('/')) word += '/';  // "dir/." names a directory, as "dir/" does.
      shell.spelling.Add(given[i], word, shell.fs().HomeDirectory());
    } else if (verb.others_are_local) {
      TUSK_ASSIGN(word, DecodedLocalPath(given[i]));
    }
  }
  return OkStatus();
}

std::string Expected(const Verb& verb) { return verb.words.empty() ? "none" : std::string(verb.words); }

}  // namespace

bool EveryWord(size_t, const std::vector<std::string>&) { return true; }
bool NoWord(size_t, const std::vector<std::string>&) { return false; }
bool LastWord(size_t index, const std::vector<std::string>& words) { return index + 1 == words.size(); }
bool LastOfSeveral(size_t index, const std::vector<std::string>& words) { return index > 0 && index + 1 == words.size(); }
bool AllButLastWord(size_t index, const std::vector<std::string>& words) { return index + 1 < words.size() || index == 0; }
bool AllButFirstWord(size_t index, const std::vector<std::string>&) { return index > 0; }

Tool DfsTool() {
  return {.program = "tusk dfs",
          .closing =
              "A path without a leading slash begins in /user/NAME; * ? [a-z] {a,b} match names.\n"
              "Exit codes: 0 done, 1 failed (-test: no), 2 wrong command line, 3 the NameNode cannot be reached, 4 a check "
              "failed.",
          .verbs = Verbs()};
}

std::string Usage(const Verb& verb) {
  std::string usage = "-" + std::string(verb.name);
  for (const Option& option : verb.options) {
    usage += " [-" + std::string(option.name) + (option.letters.empty() ? "" : "[" + std::string(option.letters) + "]") +
             (option.value.empty() ? "" : " " + std::string(option.value)) + "]";
  }
  if (!verb.words.empty()) usage += " " + std::string(verb.words);
  return usage;
}

int RunVerb(Shell& shell, const Tool& tool, std::vector<std::string> args) {
  if (cli::IsAskedForTree()) return cli::ShowTree(TreeOf(tool)), cli::kExitOk;
  if (args.empty()) {
    ShowOverview(tool, shell.err);
    return cli::kExitUsage;
  }
  std::string name(WithoutDashes(args[0]));
  args.erase(args.begin());
  if (name == "help" || name == "h") return Help(shell, tool, args, false);
  if (name == "usage") return Help(shell, tool, args, true);
  Modernise(shell.err, &name, &args);
  const Verb* verb = Find(tool, name);
  if (verb == nullptr) return UnknownVerb(shell, tool, name);
  Arguments arguments;
  if (const auto code = ParseArguments(tool, *verb, std::move(args), &arguments)) return *code;
  const size_t words = arguments.words.size();
  if (words < verb->min_words || words > verb->max_words) {
    shell.err << "-" << verb->name << ": " << (words < verb->min_words ? "Not enough arguments" : "Too many arguments")
              << ": expected " << Expected(*verb) << " but got " << words << "\nUsage: " << tool.program << ' ' << Usage(*verb)
              << '\n';
    return cli::kExitUsage;
  }
  shell.verb = std::string(verb->name);
  verb = Find(tool, WorkingVerb(shell.verb, arguments.words));
  Status ready = shell.ConnectNow();
  if (ready.ok()) ready = ResolvePaths(shell, *verb, &arguments.words);
  if (!ready.ok()) {
    shell.Fail("", ready);
  } else {
    verb->run(shell, arguments);
  }
  shell.out.flush();
  if (Status written = shell.OutputState(); !written.ok() && !shell.failed()) shell.Fail("", written);
  return shell.exit_code();
}

}  // namespace tusk::dfs::shell
