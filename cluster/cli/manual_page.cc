#include "cluster/cli/manual_page.h"

#include <algorithm>
#include <string_view>

#include "common/base/version.h"

namespace tusk::cluster {
namespace {

// As text, whatever it begins with: a dot or a quote at the begin of a line is an order to the formatter.
std::string Plain(std::string_view text) {
  std::string out;
  bool line_begins = true;
  for (const char c : text) {
    if (line_begins && (c == '.' || c == '\'')) out += "\\&";
    line_begins = c == '\n';
    if (c == '\\') {
      out += "\\e";
    } else if (c == '-') {
      out += "\\-";
    } else {
      out += c;
    }
  }
  return out;
}

std::string Heading(std::string_view name, int section, std::string_view what) {
  return ".TH " + std::string(name) + " " + std::to_string(section) + " \"\" \"Tusk " + std::string(Version()) + "\" \"Tusk\"\n" +
         ".SH NAME\n" + Plain(name) + " \\- " + Plain(what) + "\n";
}

// The first line without its full stop, as one line of `apropos`.
std::string Summary(const std::string& about) {
  std::string line = about.substr(0, about.find('\n'));
  while (line.ends_with('.')) line.pop_back();
  return line;
}

// Lines that are indented, and lists below "Examples:", stay as they are; the rest is filled.
std::string Paragraphs(const std::string& text) {
  std::string out;
  bool as_is = false;
  for (size_t at = 0; at < text.size();) {
    const size_t end = std::min(text.find('\n', at), text.size());
    const std::string line = text.substr(at, end - at);
    at = end + 1;
    const bool indented = line.starts_with("  ");
    if (indented != as_is) out += indented ? ".PP\n.nf\n" : ".fi\n.PP\n";
    as_is = indented;
    out += line.empty() ? ".PP\n" : Plain(line) + "\n";
  }
  return out + (as_is ? ".fi\n" : "");
}

std::string Entry(const std::string& label, const std::string& help) {
  return ".TP\n" + label + "\n" + (help.empty() ? "\\&\n" : Plain(help) + "\n");
}

std::string Bold(std::string_view text) { return "\\fB" + Plain(text) + "\\fR"; }
std::string Italic(std::string_view text) { return "\\fI" + Plain(text) + "\\fR"; }

std::string FlagLabel(const cli::CommandFlag& flag) {
  std::string label;
  for (const std::string& name : flag.names) label += (label.empty() ? "" : ", ") + Bold(name);
  return flag.value.empty() ? label : label + " " + Italic(flag.value);
}

std::string Words(const cli::CommandTree& command) {
  std::string text;
  for (const cli::CommandWord& word : command.words) {
    const std::string name = Italic(word.name) + (word.several ? " ..." : "");
    text += " " + (word.required ? name : "[" + name + "]");
  }
  return text;
}

std::string FlagsSection(const cli::CommandTree& command) {
  std::string text;
  for (const cli::CommandFlag& flag : command.flags) {
    const bool help = std::find(flag.names.begin(), flag.names.end(), "--help") != flag.names.end();
    if (!help) text += Entry(FlagLabel(flag), flag.help);
  }
  return text;
}

std::string WordList(const cli::CommandTree& command) {
  std::string text;
  for (const cli::CommandWord& word : command.words) {
    if (!word.help.empty() && word.help != word.name) text += Entry(Italic(word.name), word.help);
  }
  return text;
}

// What follows the first line of the description, then the examples.
std::string Rest(const cli::CommandTree& command) {
  const size_t end = command.about.find('\n');
  std::string text = end == std::string::npos ? "" : Paragraphs(command.about.substr(end + 1));
  return command.examples.empty() ? text : text + ".PP\n" + Paragraphs(command.examples);
}

std::string CommandsSection(const cli::CommandTree& command, const std::string& path) {
  std::string text;
  for (const cli::CommandTree& each : command.commands) {
    text += ".SS " + Plain(path + " " + each.name) + Words(each) + "\n" + Plain(each.about.substr(0, each.about.find('\n'))) +
            "\n" + WordList(each) + FlagsSection(each) + Rest(each) + CommandsSection(each, path + " " + each.name);
  }
  return text;
}

constexpr char kCommonEnd[] =
    ".SH FILES\n.TP\n.I /etc/tusk/tusk.toml\nThe cluster and its settings, unless\n.B \\-\\-conf\nor\n.B TUSK_CONF\nnames "
    "another "
    "file; see\n.BR tusk.toml (5).\n"
    ".SH EXIT STATUS\n0 done; 1 it failed; 2 the command line or the configuration is wrong; 3 the cluster cannot be reached; 4 "
    "a "
    "check found something.\n";

}  // namespace

ManualPage PageOfCommand(const cli::CommandTree& command, int section) {
  std::string name = command.name;
  std::replace(name.begin(), name.end(), ' ', '-');
  const std::string verb = section == 8 ? "[" + Italic("COMMAND") + "]" : Italic("COMMAND");  // a daemon runs without one
  std::string text = Heading(name, section, Summary(command.about)) + ".SH SYNOPSIS\n" + Bold(command.name) +
                     (command.commands.empty() ? "" : " " + verb) + (command.flags.empty() ? "" : " [flags]") + Words(command) +
                     "\n.SH DESCRIPTION\n" + Plain(command.about.substr(0, command.about.find('\n'))) + "\n" + Rest(command);
  const std::string options = WordList(command) + FlagsSection(command);
  if (!options.empty()) text += ".SH OPTIONS\n" + options;
  if (!command.commands.empty()) text += ".SH COMMANDS\n" + CommandsSection(command, command.name);
  return {.name = name, .section = section, .text = text + kCommonEnd + ".SH SEE ALSO\n.BR tusk (1)\n"};
}

ManualPage PageOfProgram(const cli::CommandTree& program) {
  std::string text = Heading(program.name, 1, Summary(program.about)) + ".SH SYNOPSIS\n" + Bold(program.name) + " [flags] " +
                     Italic("COMMAND") + " ...\n.SH OPTIONS\n" + FlagsSection(program) + ".SH COMMANDS\n";
  for (const cli::CommandTree& command : program.commands) text += Entry(Bold(command.name), command.about);
  text += ".PP\nEach has a page of its own, as\n.BR tusk\\-dfs (1),\nand says the same with\n.BR \\-\\-help .\n" +
          Paragraphs(program.examples) + kCommonEnd;
  return {.name = program.name, .section = 1, .text = text + ".SH SEE ALSO\n.BR tusk.toml (5)\n"};
}

ManualPage PageOfSettings(const std::vector<config::Config::Shown>& settings) {
  std::string text =
      Heading("tusk.toml", 5, "the settings of Tusk") +
      ".SH DESCRIPTION\nSections in brackets, and a line for each setting that is not as below:\n.PP\n.nf\n  [dfs]\n"
      "  replication = 2\n  block_size = \"256m\"\n.fi\n.PP\n"
      "Sizes end in k m g t p, durations in ms s m h d. A line\n.I include = \"FILE\"\nabove all sections takes in "
      "another file first. Flags\n.RB ( \\-\\-set )\nand the environment\n.RB ( TUSK_DFS_REPLICATION )\n"
      "stand above the file;\n.B tusk config\nshows where each value comes from.\n.SH SETTINGS\n";
  for (const config::Config::Shown& setting : settings) {
    text += Entry(Bold(setting.name) + (setting.value.empty() ? "" : " = " + Plain(setting.value)), std::string(setting.help));
  }
  return {.name = "tusk.toml", .section = 5, .text = text + ".SH SEE ALSO\n.BR tusk (1)\n"};
}

}  // namespace tusk::cluster
